package io.meshspan.sdk.sampling;

/**
 * The threshold {@code th} of OpenTelemetry's specification ("TraceState: Probability Sampling"):
 * traces whose randomness is lower are dropped. A lower threshold keeps all traces that a higher
 * one keeps, which makes decisions consistent.
 *
 * @param value 0 (keeps everything) to 2^56 (keeps nothing)
 */
public record RejectionThreshold(long value) {
  /** The number of random values, which have 56 bits. */
  static final long RANGE = 1L << 56;

  /** The threshold that rejects no trace. */
  public static final RejectionThreshold KEEPS_ALL = new RejectionThreshold(0);

  private static final int DIGITS = 14;

  /** Checks the range. */
  public RejectionThreshold {
    if (value < 0 || value > RANGE) {
      throw new IllegalArgumentException("the threshold must be 0 to 2^56, got " + value);
    }
  }

  /**
   * The threshold that keeps a ratio of traces.
   *
   * @param probability 0 to 1; values below 2^-56 keep nothing
   */
  public static RejectionThreshold keeping(double probability) {
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException("the probability must be 0 to 1, got " + probability);
    }
    return new RejectionThreshold(RANGE - Math.round(probability * RANGE));
  }

  /** Parses one to fourteen hexadecimal digits, as written by {@link #hex}. */
  static RejectionThreshold parse(String hex) {
    int missing = DIGITS - hex.length();
    return new RejectionThreshold(Long.parseLong(hex, 16) << (4 * missing));
  }

  /** The ratio of traces that are kept, 0 to 1. */
  double probability() {
    return (double) (RANGE - value) / RANGE;
  }

  /** Whether a trace with this randomness (0 to 2^56 - 1) is kept. */
  public boolean keeps(long randomness) {
    return randomness >= value;
  }

  /** Fourteen hexadecimal digits without trailing zeros, but at least one digit. */
  String hex() {
    String digits = Long.toHexString(value | RANGE).substring(1); // with leading zeros
    int length = DIGITS;
    while (length > 1 && digits.charAt(length - 1) == '0') {
      length--;
    }
    return digits.substring(0, length);
  }
}
