package io.meshspan.backend.page;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.manager.SeleniumManager;
import org.openqa.selenium.manager.SeleniumManagerOutput.Result;

/**
 * A browser of this machine and the driver that fits it. Selenium Manager finds them: where systems
 * install browsers, on the PATH, and in the cache of its own downloads.
 *
 * @param driver empty when this machine has none for this browser
 */
record Browser(Type type, Path binary, Optional<Path> driver) {
  /** Named as Selenium Manager names them. */
  enum Type {
    CHROME,
    EDGE
  }

  /** The environment variable that names the browser to use, before any that is found. */
  static final String BINARY = "CHROME_BIN";

  private static final String DRIVER = "CHROMEDRIVER";

  /** Where Selenium Manager does not look: applications of one user, and Flatpak. */
  private static final List<String> MORE_PLACES =
      List.of(
          "Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
          "Applications/Chromium.app/Contents/MacOS/Chromium",
          "/Applications/Chromium.app/Contents/MacOS/Chromium",
          "Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
          "/var/lib/flatpak/exports/bin/com.google.Chrome",
          "/var/lib/flatpak/exports/bin/org.chromium.Chromium",
          "/var/lib/flatpak/exports/bin/com.microsoft.Edge",
          ".local/share/flatpak/exports/bin/com.google.Chrome",
          ".local/share/flatpak/exports/bin/org.chromium.Chromium",
          ".local/share/flatpak/exports/bin/com.microsoft.Edge");

  /** The browser to test with: one that has a driver, if there is any. Downloads nothing. */
  static Optional<Browser> find() {
    List<Browser> installed = installed();
    return installed.stream()
        .filter(browser -> browser.driver.isPresent())
        .findFirst()
        .or(() -> installed.stream().findFirst());
  }

  private static List<Browser> installed() {
    String named = System.getenv(BINARY);
    if (named != null) {
      return at(Path.of(named)).stream().toList();
    }
    Path home = Path.of(System.getProperty("user.home"));
    return Stream.concat(
            Stream.of(Type.values()).flatMap(type -> offline(type).stream()),
            MORE_PLACES.stream()
                .map(home::resolve)
                .filter(path -> path.toFile().canExecute())
                .flatMap(path -> at(path).stream()))
        .toList();
  }

  private static Optional<Browser> at(Path binary) {
    boolean isEdge = binary.toString().toLowerCase(Locale.ROOT).contains("edge");
    return offline(isEdge ? Type.EDGE : Type.CHROME, "--browser-path", binary.toString());
  }

  private static Optional<Browser> offline(Type type, String... options) {
    try {
      Result found = ask(type, Stream.concat(Stream.of(options), Stream.of("--offline")).toList());
      String driver = System.getenv().getOrDefault(DRIVER, found.getDriverPath());
      return path(found.getBrowserPath()).map(binary -> new Browser(type, binary, path(driver)));
    } catch (WebDriverException e) { // Selenium Manager does not run on this system
      return Optional.empty();
    }
  }

  private static Optional<Path> path(String text) {
    return Optional.of(text).filter(path -> !path.isEmpty()).map(Path::of);
  }

  /**
   * Runs Selenium Manager, which downloads what is missing unless the options forbid it.
   *
   * @throws WebDriverException when it finds nothing and can download nothing
   */
  static Result ask(Type type, List<String> options) {
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("--browser", type.name(), "--avoid-stats"));
    return SeleniumManager.getInstance().getBinaryPaths(arguments);
  }
}
