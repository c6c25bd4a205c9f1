package io.meshspan.store.memory;

/**
 * The limits of a store in memory.
 *
 * @param spansPerTrace further spans of a trace are rejected
 * @param bytes the maximum estimated heap usage
 */
public record StoreLimits(int spans, int spansPerTrace, long bytes) {
  public StoreLimits {
    if (spans < 1 || spansPerTrace < 1 || bytes < 1) {
      throw new IllegalArgumentException(
          "the limits of a store must be above zero: "
              + spans
              + ", "
              + spansPerTrace
              + ", "
              + bytes);
    }
  }

  /** 500,000 spans, 100,000 in a trace, and half of the JVM's maximum heap. */
  public static StoreLimits ofThisJvm() {
    return new StoreLimits(500_000, 100_000, Runtime.getRuntime().maxMemory() / 2);
  }
}
