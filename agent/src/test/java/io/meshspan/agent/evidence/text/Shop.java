package io.meshspan.agent.evidence.text;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A program whose constants the tests filter with. It has none of the tests' expectations. */
final class Shop {
  static final List<StackTraceElement> SITE =
      List.of(new StackTraceElement(Shop.class.getName(), "run", null, 1));
  private static final String PASSWORD = "open sesame";

  private Shop() {}

  @SuppressWarnings("UnnecessaryStringBuilder") // as in code that was compiled for Java 8
  static List<String> messages(String value) {
    return List.of(
        "Cannot store " + value + " in " + Integer.parseInt("25") + " ms",
        String.format("Expected %s but found %d", value, 7),
        MessageFormat.format("Order ''{0}'' was refused", value),
        new StringBuilder("Lost the lease of ")
            .append(value)
            .append(" after ")
            .append(9)
            .toString(),
        "[Cart id=" + value + "] Exceeded cart.max.items with " + value);
  }

  static List<String> literals(int number) {
    return List.of(
        "swordfish",
        "correct horse battery staple",
        "marker-" + number,
        "purple monkey dishwasher " + number,
        "SELECT name FROM patients WHERE id = " + number,
        "jdbc:db://admin:letmein@db/shop",
        "TOP_SECRET");
  }

  static List<String> constantsWithData() {
    return List.of(
        "Login failed with " + PASSWORD,
        "Login failed with password=letmein",
        "Login failed with hunter2",
        "Login failed with https://admin:letmein@db");
  }

  static RuntimeException failure(String value, Throwable cause) {
    return new IllegalStateException("No shelf is free for " + value, cause);
  }

  static List<String> aboutSetting(String name) {
    return List.of("Cannot load configuration " + name, "Unknown option '" + name + "'");
  }

  static List<String> quantities(String number) {
    return List.of(
        "Gave up after " + number + " attempts",
        "Request timed out after " + number + " ms",
        "No connection is left (total=" + number + ", waiting=" + number + ")",
        "The frame has " + number + " bytes");
  }

  static List<String> aboutCluster(String node, String term) {
    return List.of(
        "Fencing broker " + node + " at epoch " + term,
        "The replica with nodeId=" + node + " has lost the election in term " + term);
  }

  static List<String> otherNumbers(String number) {
    return List.of(
        "Nothing matches the search term " + number,
        "Cannot pay the fee of broker " + number,
        "Cannot charge the cart with total=" + number,
        "The customer " + number + " requests a refund",
        "Cannot debit account " + number,
        "The buyer is " + number + " years old");
  }

  static int minItems() {
    return Integer.getInteger("cart.min.items", 1);
  }

  static final class OutOfStockError extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  static String nameOfThread(String suffix) {
    return "shop-checkout-" + suffix;
  }

  static String remoteError(String value) {
    return "The warehouse has no room for " + value + ": " + Code.SHELF_FULL;
  }

  enum Code {
    SHELF_FULL
  }

  /** A loader of a jar with only this program. */
  static URLClassLoader load(Path directory) throws IOException {
    Path jar = directory.resolve("shop.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> type :
          List.of(Shop.class, Code.class, OutOfStockError.class, WholeText.class)) {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new ZipEntry(name));
        try (InputStream in = type.getClassLoader().getResourceAsStream(name)) {
          in.transferTo(out);
        }
      }
    }
    return new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
  }

  static String version(String value) {
    return "The till has the wrong version " + value;
  }

  static String conversion(String value) {
    return "Conversion has failed for " + value;
  }
}
