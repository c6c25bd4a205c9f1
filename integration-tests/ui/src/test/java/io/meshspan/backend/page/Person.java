package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.TimeoutException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chromium.ChromiumDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;

/** Somebody in front of the page: opens, reads, points and types, through all shadow roots. */
final class Person {
  private static final String FIND =
      """
      const all = (root, selector, found = []) => {
        for (const node of root.querySelectorAll('*')) {
          if (node.matches(selector)) found.push(node);
          if (node.shadowRoot) all(node.shadowRoot, selector, found);
        }
        return found;
      };
      const read = root => [...root.childNodes].map(node =>
        node.nodeType === 3 ? node.data
        : node.nodeType !== 1 || node.localName === 'style' ? ''
        : node.localName === 'dialog' && !node.open ? ''
        : node.shadowRoot ? read(node.shadowRoot) + read(node) : read(node)).join(' ');
      """;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final UnaryOperator<String> address;
  private final Chromium chromium;
  private final ChromiumDriver driver;
  private int actions;

  /** Whose browser finds a path of the page at this address. */
  Person(UnaryOperator<String> address, Chromium chromium) {
    this.address = address;
    this.chromium = chromium;
    this.driver = chromium.driver();
  }

  /** Restores the window's size and the light theme, and empties local storage and the console. */
  void resetsBrowser() {
    chromium.resize(1280, 800);
    chromium.prefers(Chromium.Scheme.LIGHT);
    String origin = address.apply("");
    driver.executeCdpCommand(
        "Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "local_storage"));
    forgetsComplaints();
  }

  /** How often the person has opened an address, clicked, chosen, dragged or typed. */
  int actions() {
    return actions;
  }

  void opens(String path) {
    actions++;
    if (path.contains("#")) { // the browser would only scroll a page that is open
      driver.get("about:blank");
    }
    driver.get(address.apply(path));
  }

  /** Changes the address without loading the page again, if it is open. Quicker than opening. */
  void switchesTo(String path) {
    if (address().startsWith(address.apply("/")) && count("meshspan-app") > 0) {
      driver.executeScript(
          "history.pushState(null, '', arguments[0]); dispatchEvent(new Event('popstate'))", path);
    } else {
      opens(path);
    }
  }

  /** Opens a view that refreshes every 300 ms instead of every 3 s, for tests that wait for it. */
  void watches(String path) {
    actions++;
    chromium.loadWithFastIntervals(address.apply(path));
  }

  /** Opens the page unless it is open: for what does not look at it. */
  void isAt(String path) {
    if (!driver.getCurrentUrl().equals(address.apply(path))) {
      driver.get(address.apply(path));
    }
  }

  void sees(String text) {
    try {
      wait(() -> text().contains(text));
    } catch (TimeoutException e) {
      throw new AssertionError("the page never showed \"" + text + "\" but: " + text(), e);
    }
  }

  /** A mark of a chart, by its lane or curve and a part of its label. */
  void seesMark(String lane, String text) {
    waits(hasMark(lane, text));
  }

  static String hasMark(String lane, String text) {
    return "all(document, 'mark-chart').some(chart => chart.scene.marks.some(mark => mark.label.startsWith('%s,') && mark.label.replace(/\\s/g, ' ').includes('%s')))"
        .formatted(lane, text);
  }

  /** The first element of each selector lies wholly within the window. */
  void seesWithoutScrolling(String... selectors) {
    for (String selector : selectors) {
      waits(
          "(box => scrollY === 0 && box.height > 0 && box.bottom <= innerHeight)(all(document, '%s')[0].getBoundingClientRect())"
              .formatted(selector));
    }
  }

  void seesNoMore(String text) {
    try {
      wait(() -> !text().contains(text));
    } catch (TimeoutException e) {
      throw new AssertionError("the page still shows \"" + text + "\": " + text(), e);
    }
  }

  /** Waits until no placeholder or progress bar is left. Panels load separately. */
  void seesNothingLoading() {
    waits(
        """
        all(document, 'page-state[kind=loading], [role=progressbar]').length === 0
          && !all(document, '[role=status]').some(status => /^\\s*Loading/.test(status.textContent))
        """);
  }

  void goesBack() {
    driver.navigate().back();
  }

  String address() {
    return driver.getCurrentUrl();
  }

  void seesAtAddress(String part) {
    try {
      wait(() -> driver.getCurrentUrl().contains(part));
    } catch (TimeoutException e) {
      throw new AssertionError("never at " + part + " but at " + driver.getCurrentUrl(), e);
    }
  }

  /** All text of the page in document order, white space made one. */
  String text() {
    return ((String) driver.executeScript(FIND + "return read(document.body)"))
        .replaceAll("[\\s\\u202f]+", " ")
        .replaceAll(" ([,.:;)]|'s )", "$1")
        .replace("( ", "(");
  }

  long count(String selector) {
    return (Long)
        driver.executeScript(FIND + "return all(document, arguments[0]).length", selector);
  }

  Object ask(String expression) {
    return driver.executeScript(FIND + "return " + expression);
  }

  /** Runs a script that may ask with {@code all(document, selector)}. */
  void does(String script) {
    driver.executeScript(FIND + script);
  }

  /** What a promise comes to: models are imported and asked in the browser itself. */
  Object model(String module, String expression) {
    return driver.executeAsyncScript(
        "const done = arguments[arguments.length - 1];"
            + "import('/page/model/"
            + module
            + ".js').then(m => "
            + expression
            + ").then(done, error => done('threw ' + error));");
  }

  void waits(String expression) {
    try {
      wait(() -> Boolean.TRUE.equals(ask(expression)));
    } catch (TimeoutException e) {
      throw new AssertionError("never became true: " + expression + "; the page: " + text(), e);
    }
  }

  void types(String field, String text) {
    actsOn(field, "found.focus(); found.select()");
    new Actions(driver).sendKeys(text).sendKeys(Keys.ENTER).perform();
  }

  /** Chooses an option of a menu by its value. */
  void chooses(String menu, String value) {
    actsOn(
        menu + " option[value='" + value + "']",
        "found.selected = true; found.parentNode.dispatchEvent(new Event('change'))");
  }

  /** Chooses a file as if in the browser's dialog. */
  void opensFile(Path file) {
    wait(() -> count("input[type=file]") > 0);
    ((WebElement) ask("all(document, 'input[type=file]')[0]")).sendKeys(file.toString());
  }

  void presses(CharSequence... keys) {
    actions++;
    new Actions(driver).sendKeys(keys).perform();
  }

  void clicks(String selector) {
    actsOn(selector, "found.click()");
  }

  /** A real click at a place inside an element, found by hit testing like any other. */
  void pointsAt(String selector, double x, double y) {
    List<Double> corner = corner(selector);
    mouse("mousePressed", corner.get(0) + x, corner.get(1) + y);
    mouse("mouseReleased", corner.get(0) + x, corner.get(1) + y);
  }

  void drags(String selector, double fromX, double fromY, double toX, double toY) {
    List<Double> corner = corner(selector);
    mouse("mousePressed", corner.get(0) + fromX, corner.get(1) + fromY);
    mouse("mouseMoved", corner.get(0) + (fromX + toX) / 2, corner.get(1) + (fromY + toY) / 2);
    mouse("mouseMoved", corner.get(0) + toX, corner.get(1) + toY);
    mouse("mouseReleased", corner.get(0) + toX, corner.get(1) + toY);
  }

  void hasNoComplaintFromTheBrowser() {
    List<LogEntry> severe =
        driver.manage().logs().get(LogType.BROWSER).getAll().stream()
            .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
            // The page of an earlier test may have asked its backend, which is gone.
            .filter(
                entry ->
                    !entry.getMessage().contains("ERR_CONNECTION_REFUSED")
                        || entry.getMessage().contains(address.apply("")))
            .toList();
    assertThat(severe).isEmpty();
  }

  /** The last search that the page was answered has all of these in its query. */
  void hasAskedFor(String... parts) {
    try {
      wait(() -> Stream.of(parts).allMatch(lastSearch()::contains));
    } catch (TimeoutException e) {
      throw new AssertionError(
          "never asked for " + String.join(" and ", parts) + " but last: " + lastSearch(), e);
    }
  }

  /** The browser lists a request a while after its answer was there. */
  String lastSearch() {
    return (String)
        ask(
            "performance.getEntriesByType('resource').map(e => e.name)"
                + ".filter(name => name.includes('/api/meshspan/search?')).at(-1) ?? ''");
  }

  void forgetsComplaints() {
    driver.manage().logs().get(LogType.BROWSER);
  }

  /** Waits for an element and acts on it in one script, since a live view may replace it. */
  private void actsOn(String selector, String action) {
    actions++;
    String script =
        FIND
            + "const found = all(document, arguments[0])[0]; if (!found) return false;"
            + action
            + "; return true";
    try {
      wait(() -> (Boolean) driver.executeScript(script, selector));
    } catch (TimeoutException e) {
      throw new AssertionError("the page never had " + selector + " but: " + text(), e);
    }
  }

  private List<Double> corner(String selector) {
    actions++;
    wait(() -> count(selector) > 0);
    @SuppressWarnings("unchecked")
    List<Number> corner =
        (List<Number>)
            driver.executeScript(
                FIND
                    + "const r = all(document, arguments[0])[0].getBoundingClientRect();"
                    + "return [r.left, r.top]",
                selector);
    return corner.stream().map(Number::doubleValue).toList();
  }

  private void mouse(String type, double x, double y) {
    driver.executeCdpCommand(
        "Input.dispatchMouseEvent",
        Map.of("type", type, "x", x, "y", y, "button", "left", "buttons", 1, "clickCount", 1));
  }

  /** A condition may throw while the element that it asks for is not there yet. */
  private void wait(java.util.function.BooleanSupplier until) {
    new WebDriverWait(driver, TIMEOUT, Duration.ofMillis(60))
        .ignoring(JavascriptException.class)
        .until(ignored -> until.getAsBoolean());
  }
}
