package io.meshspan.backend.page;

import org.openqa.selenium.WebDriverException;

/** Says why this machine has no browser to test with, and how to get one. */
final class NoBrowserException extends RuntimeException {
  private static final String ADVICE =
      ". Install Chrome, Chromium or Edge and run ./mvnw verify, which gets the driver (Debian: apt-get"
          + " install chromium chromium-driver), or name both in CHROME_BIN and CHROMEDRIVER.";

  private NoBrowserException(String problem, Throwable cause) {
    super("The page is tested in a real browser: " + problem + ADVICE, cause);
  }

  static NoBrowserException notFound() {
    return new NoBrowserException("none was found", null);
  }

  static NoBrowserException withoutDriver(Browser browser) {
    return new NoBrowserException("there is no driver for " + browser.binary(), null);
  }

  static NoBrowserException notStarting(Browser browser, WebDriverException e) {
    String reason = e.getRawMessage().lines().findFirst().orElse("no reason given");
    return new NoBrowserException(browser.binary() + " does not start (" + reason + ")", e);
  }
}
