package io.meshspan.agent.entry;

import java.util.Arrays;
import java.util.Optional;
import java.util.logging.Logger;

/** Instantiates classes of the extension if the JVM can run them, and logs once if it cannot. */
final class Delegates {
  static final Logger LOGGER = Logger.getLogger("io.meshspan.agent");

  private static final int MIN_JAVA_VERSION = 17;
  private static final boolean IS_SUPPORTED = checkJavaVersion();

  private Delegates() {}

  /** A new instance of a class with a public constructor; empty if the JVM is too old. */
  static <T> Optional<T> create(Class<T> type, String className, String... arguments) {
    if (!IS_SUPPORTED) {
      return Optional.empty();
    }
    Class<?>[] parameters = new Class<?>[arguments.length];
    Arrays.fill(parameters, String.class);
    try {
      Class<? extends T> delegate = Class.forName(className).asSubclass(type);
      return Optional.of(delegate.getConstructor(parameters).newInstance((Object[]) arguments));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Meshspan's extension cannot instantiate " + className, e);
    }
  }

  private static boolean checkJavaVersion() {
    // Java 8 calls itself 1.8.
    String version = System.getProperty("java.specification.version").replaceFirst("^1\\.", "");
    if (Integer.parseInt(version) >= MIN_JAVA_VERSION) {
      return true;
    }
    LOGGER.warning(
        "Meshspan's extension is disabled: it needs Java "
            + MIN_JAVA_VERSION
            + " or newer, and this is Java "
            + version
            + ". OpenTelemetry's agent continues without Meshspan's spans and redaction.");
    return false;
  }
}
