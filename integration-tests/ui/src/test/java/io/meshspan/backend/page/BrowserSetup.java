package io.meshspan.backend.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.LogManager;
import org.openqa.selenium.WebDriverException;

/**
 * Installs a browser for the tests of the page where none starts. The build runs it once, before
 * the tests; {@code -Dbrowser.setup=false} leaves it out.
 */
final class BrowserSetup {
  /** In seconds; the driver has ten megabytes. Where that takes longer, there is no network. */
  private static final String DRIVER_TIMEOUT = "20";

  private static final String BROWSER_TIMEOUT = "600";

  private BrowserSetup() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    LogManager.getLogManager().reset(); // Selenium's warnings about what is not there yet
    boolean isWanted = Boolean.parseBoolean(System.getProperty("browser.setup", "true"));
    if (!isWanted || System.getenv(Browser.BINARY) != null || starts()) {
      return;
    }
    if (isRootInDebianContainer()) {
      installPackages();
      if (starts()) {
        return;
      }
    }
    download();
  }

  private static boolean starts() {
    try (Chromium chromium = Chromium.start(800, 600)) {
      return chromium.driver() != null;
    } catch (NoBrowserException e) {
      return false;
    }
  }

  /** Nobody else's system is changed. */
  private static boolean isRootInDebianContainer() throws IOException {
    Path release = Path.of("/etc/os-release");
    return "root".equals(System.getProperty("user.name"))
        && (Files.exists(Path.of("/.dockerenv"))
            || Files.exists(Path.of("/run/.containerenv"))
            || System.getenv("KUBERNETES_SERVICE_HOST") != null)
        && Files.exists(release)
        && Files.readAllLines(release).contains("ID=debian");
  }

  private static void installPackages() throws IOException, InterruptedException {
    say("apt-get install chromium chromium-driver");
    List<String> install = new ArrayList<>(List.of("install", "--yes", "--no-install-recommends"));
    install.addAll(List.of("chromium", "chromium-driver"));
    if (!aptGet(List.of("update")) || !aptGet(install)) {
      System.out.println("apt-get failed.");
    }
  }

  private static boolean aptGet(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("apt-get", "-o", "Acquire::http::Timeout=20"));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("DEBIAN_FRONTEND", "noninteractive");
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    boolean isDone = process.waitFor() == 0;
    if (!isDone) {
      System.out.print(said);
    }
    return isDone;
  }

  private static void download() {
    say("Selenium Manager downloads what is missing to ~/.cache/selenium");
    Optional<Browser> installed = Browser.find();
    try {
      List<String> driver = new ArrayList<>(List.of("--skip-driver-in-path"));
      driver.addAll(List.of("--timeout", DRIVER_TIMEOUT, "--avoid-browser-download"));
      installed.ifPresent(
          browser -> driver.addAll(List.of("--browser-path", browser.binary().toString())));
      Browser.ask(installed.map(Browser::type).orElse(Browser.Type.CHROME), driver);
      if (installed.isEmpty()) {
        Browser.ask(Browser.Type.CHROME, List.of("--timeout", BROWSER_TIMEOUT));
      }
    } catch (WebDriverException e) {
      System.out.println("Nothing could be downloaded: these tests will be skipped.");
    }
  }

  private static void say(String remedy) {
    System.out.println(
        "Tests of the page find no browser that starts: "
            + remedy
            + " (-Dbrowser.setup=false prevents this)");
  }
}
