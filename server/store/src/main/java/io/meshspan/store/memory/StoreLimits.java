package io.meshspan.store.memory;

/**
 * The limits of a store in memory. Log records get a share of them in addition.
 *
 * @param spansPerTrace further spans of a trace are rejected
 * @param bytes the maximum estimated heap usage
 */
public record StoreLimits(int spans, int spansPerTrace, long bytes) {
  /** The heap for the backend itself, for log records and for requests. */
  private static final long RESERVED_BYTES = 96L << 20;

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

  /**
   * 500,000 spans, 100,000 in a trace, and half of the JVM's maximum heap, or less of a small one.
   */
  public static StoreLimits ofThisJvm() {
    long heap = Runtime.getRuntime().maxMemory();
    return new StoreLimits(
        500_000, 100_000, Math.min(heap / 2, Math.max(heap / 4, heap - RESERVED_BYTES)));
  }
}
