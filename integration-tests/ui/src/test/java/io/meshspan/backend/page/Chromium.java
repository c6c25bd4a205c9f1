package io.meshspan.backend.page;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.chromium.ChromiumDriver;
import org.openqa.selenium.chromium.ChromiumOptions;
import org.openqa.selenium.edge.EdgeDriver;
import org.openqa.selenium.edge.EdgeDriverService;
import org.openqa.selenium.edge.EdgeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A real Chromium, Chrome or Edge without a window, and with a profile that is deleted with it. */
final class Chromium implements AutoCloseable {
  /** What the system says a person prefers. */
  enum Scheme {
    LIGHT,
    DARK
  }

  private final Path profile;
  private final ChromiumDriver driver;

  private Chromium(Path profile, ChromiumDriver driver) {
    this.profile = profile;
    this.driver = driver;
  }

  /**
   * Starts the browser that this machine has.
   *
   * @throws NoBrowserException when it has none, or when it does not start
   */
  static Chromium start(int width, int height) {
    Browser browser = Browser.find().orElseThrow(NoBrowserException::notFound);
    Path driver = browser.driver().orElseThrow(() -> NoBrowserException.withoutDriver(browser));
    Path profile = newProfile();
    try {
      Chromium chromium = new Chromium(profile, start(browser, driver, profile));
      chromium.resize(width, height);
      return chromium;
    } catch (WebDriverException e) {
      delete(profile);
      throw NoBrowserException.notStarting(browser, e);
    }
  }

  /** The driver's own would do; but then it kills the browser, which leaves its socket behind. */
  private static Path newProfile() {
    try {
      return Files.createTempDirectory("meshspan-chromium");
    } catch (IOException e) {
      throw new UncheckedIOException("no directory could be made for the browser's profile", e);
    }
  }

  private static ChromiumDriver start(Browser browser, Path driver, Path profile) {
    if (browser.type() == Browser.Type.EDGE) {
      EdgeOptions options = prepared(new EdgeOptions(), browser, profile);
      options.setCapability(EdgeOptions.LOGGING_PREFS, everything());
      return new EdgeDriver(
          new EdgeDriverService.Builder().usingDriverExecutable(driver.toFile()).build(), options);
    }
    ChromeOptions options = prepared(new ChromeOptions(), browser, profile);
    options.setCapability(ChromeOptions.LOGGING_PREFS, everything());
    return new ChromeDriver(
        new ChromeDriverService.Builder().usingDriverExecutable(driver.toFile()).build(), options);
  }

  private static <T extends ChromiumOptions<T>> T prepared(
      T options, Browser browser, Path profile) {
    return options
        .setBinary(browser.binary().toFile())
        .addArguments(
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--disable-dev-shm-usage",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-extensions",
            // The browser's own services must not reach out, whatever this version has.
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
            // One renderer for all pages: starting a process for each takes most of a test's time.
            "--disable-site-isolation-trials",
            "--renderer-process-limit=1",
            "--disable-features=BackForwardCache,RenderDocument,SpareRendererForSitePerProcess"
                // The address bar's popups would have a renderer of their own.
                + ",WebUIOmniboxPopup,WebUIOmniboxAimPopup",
            "--hide-scrollbars",
            "--force-device-scale-factor=1",
            "--user-data-dir=" + profile);
  }

  private static LoggingPreferences everything() {
    LoggingPreferences logs = new LoggingPreferences();
    logs.enable(LogType.BROWSER, Level.ALL);
    return logs;
  }

  ChromiumDriver driver() {
    return driver;
  }

  /** Sets the size of what is seen, however small: a window could not be 390 pixels wide. */
  void resize(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** What the system says from now on. */
  void prefers(Scheme scheme) {
    Map<String, String> feature =
        Map.of("name", "prefers-color-scheme", "value", scheme.name().toLowerCase(Locale.ROOT));
    driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
  }

  void clearCache() {
    driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
  }

  /** Requests to these URLs fail from now on; {@code *} matches any text. */
  void blocks(String... urls) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(urls)));
  }

  /** Loads a page whose interval timers run ten times as fast. */
  void loadWithFastIntervals(String url) {
    String source =
        "{ const set = setInterval; setInterval = (task, millis) => set(task, millis / 10); }";
    Map<String, Object> script =
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", source));
    try {
      driver.get(url);
    } finally {
      driver.executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", script);
    }
  }

  /** Responses take this much longer from now on. */
  void delays(int millis) {
    Map<String, Object> network =
        Map.of(
            "offline", false, "latency", millis, "downloadThroughput", -1, "uploadThroughput", -1);
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand("Network.emulateNetworkConditions", network);
  }

  @Override
  public void close() {
    driver.quit();
    delete(profile);
  }

  /** Tries again while processes of the browser, which end after it, still write there. */
  private static void delete(Path profile) {
    await("deletion of " + profile)
        .ignoreExceptions()
        .until(
            () -> {
              try (Stream<Path> files = Files.walk(profile)) {
                files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
              }
              return Files.notExists(profile);
            });
  }
}
