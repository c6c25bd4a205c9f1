package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The table of views: navigation, titles, modules on demand, and the time range that views share.
 */
@ExtendWith(OpenPage.class)
@Tag("browser")
class ViewsTest {
  private final Person person;
  private final Chromium chromium;

  ViewsTest(Person person, Chromium chromium) {
    this.person = person;
    this.chromium = chromium;
  }

  @BeforeEach
  void resetBrowser() {
    person.resetsBrowser();
  }

  @Test
  void theNavigationNamesTheOpenViewAndSoDoesTheTitle() {
    person.opens("/services");
    person.sees("From To Calls");
    person.waits("document.title === 'Services · Meshspan'");
    person.waits("all(document, 'nav a[aria-current=page]')[0].textContent === 'Services'");
    person.clicks("nav a[href='/traces']");
    person.sees("96 traces");
    person.waits("document.title === 'Traces · Meshspan'");
    person.opens("/trace/" + MeshTraces.HEALING);
    person.waits("document.title === 'mape_k.cycle · Meshspan'");
    person.waits("all(document, 'nav a[aria-current=true]')[0].textContent === 'Traces'");
  }

  @Test
  void backReturnsToTheScrollPositionOfAList() {
    person.opens("/traces?group=off&live=off");
    person.sees("96 traces");
    person.waits("(scrollTo(0, 1500), scrollY === 1500)");
    person.clicks("nav a[href^='/services']");
    person.sees("From To Calls");

    person.goesBack();

    person.waits("scrollY === 1500");
  }

  @Test
  void aViewThatIsNotOpenLoadsNoModule() {
    person.opens("/services");
    person.sees("From To Calls");
    assertThat(modules()).anyMatch(name -> name.contains("/page/services/"));
    assertThat(modules()).noneMatch(name -> name.contains("/page/traces/"));
  }

  @Test
  void theIndexNamesAllModulesOfItsViewAndASecondVisitRequestsNone() {
    chromium.clearCache();
    person.opens("/services");
    person.sees("From To Calls");
    assertThat(
            (List<?>)
                person.ask(
                    "[...document.querySelectorAll('[rel=modulepreload]')].map(it => it.href)"))
        .map(Object::toString)
        .containsAll(files("entry.name.match(/(services|lit[a-z_-]*)\\/.*js$/)"))
        .anyMatch(name -> name.endsWith("/css-tag.js"));

    person.opens("/health/live");
    person.opens("/services");
    person.sees("From To Calls");

    assertThat(files("entry.name.match(/[.](js|css)$/)")).isNotEmpty();
    assertThat(files("entry.name.match(/[.](js|css)$/) && entry.transferSize > 0")).isEmpty();
  }

  private List<String> modules() {
    return files("true");
  }

  @SuppressWarnings("unchecked")
  private List<String> files(String condition) {
    return (List<String>)
        person.ask(
            "performance.getEntriesByType('resource').filter(entry => %s).map(entry => entry.name)"
                .formatted(condition));
  }

  @Test
  void aModuleThatFailsToLoadIsAnErrorThatCanBeRetried() {
    person.opens("/traces");
    person.sees("96 traces");
    chromium.blocks("*/page/services/*");
    try {
      person.presses("s");
      person.sees("This view could not be loaded");
    } finally {
      chromium.blocks();
    }
    person.clicks("page-state button");
    person.sees("From To Calls");
    person.seesAtAddress("/services");
  }

  @Test
  void aModuleIsLoadedOnceTheBackendIsBack() {
    person.watches("/traces");
    person.sees("96 traces");
    chromium.blocks("*/page/services/*", "*/api/meshspan/*");
    try {
      person.presses("s");
      person.sees("The backend does not respond");
    } finally {
      chromium.blocks();
    }
    person.sees("From To Calls");
  }

  @Test
  void theTimeRangeStaysFromViewToView() {
    person.opens("/traces?range=1h&family=raft");
    person.sees("traces");
    person.presses("s");
    person.seesAtAddress("/services?range=1h");
    person.waits("all(document, 'select')[0]?.value === '1h'");
    person.presses("g");
    person.seesAtAddress("/traces?range=1h");
    assertThat(person.address()).doesNotContain("family");
  }

  @Test
  void theTimeRangeThatIsShownFollowsTheUrl() {
    person.opens("/services");
    person.waits("all(document, 'select')[0]?.value === '15m'");
    person.does(
        "const field = all(document, 'select')[0]; field.value = '1h';"
            + " field.dispatchEvent(new Event('change'))");
    person.seesAtAddress("range=1h");
    person.goesBack();
    person.waits("all(document, 'select')[0].value === '15m'");
  }

  @Test
  void aLinkShowsItsTimeRange() {
    long now = System.currentTimeMillis();
    person.opens("/traces?from=" + (now - 3_600_000) + "000000&to=" + now + "000000");
    person.sees("Back to now");
    person.hasAskedFor("start=" + (now - 3_600_000) + "000000", "end=" + now + "000000");
    person.opens("/trace/" + MeshTraces.HEALING + "?zoom=0-1000");
    person.sees("Zoom out");
  }

  @Test
  void aViewTakesOverNoKeyButTheSlashOfItsOwnSearch() {
    for (String path : new String[] {"/traces", "/services", "/trace/" + MeshTraces.HEALING}) {
      person.opens(path);
      person.waits("all(document, 'trace-list, trace-waterfall, [aria-label=Calls]').length === 1");
      Object keys =
          chromium
              .driver()
              .executeAsyncScript(
                  "const done = arguments[0]; import('/page/parts/shortcuts.js').then(m =>"
                      + " done([...m.activeShortcuts().values()].flat()"
                      + ".flatMap(([, commands]) => Object.keys(commands))))");
      assertThat((List<?>) keys)
          .as(path)
          .filteredOn(key -> !key.equals("/"))
          .isNotEmpty()
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void anAddressWithoutAViewSaysSo() {
    person.opens("/nowhere");
    person.sees("Page not found /nowhere");
    person.clicks("page-state a");
    person.sees("Newest requests");
  }
}
