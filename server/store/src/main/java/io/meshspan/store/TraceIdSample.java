package io.meshspan.store;

import io.meshspan.store.model.TraceId;

/**
 * A consistent sample of one trace in {@code oneIn}, chosen by a hash of the trace id. Each sample
 * contains all smaller ones.
 *
 * @param oneIn a power of two
 */
public record TraceIdSample(long oneIn) {
  public static final TraceIdSample ALL = new TraceIdSample(1);

  /**
   * A trace's hash is the low 64 bits of its id times this constant, unsigned. Rows stored in
   * ClickHouse depend on it.
   */
  public static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  public TraceIdSample {
    if (oneIn < 1 || Long.bitCount(oneIn) != 1) {
      throw new IllegalArgumentException("a sample is one in a power of two, not in " + oneIn);
    }
  }

  /**
   * Returns the largest sample that is expected to contain at most {@code budget} of {@code spans}
   * spans.
   */
  public static TraceIdSample within(long budget, long spans) {
    long oneIn = (spans - 1) / budget + 1;
    return oneIn <= 1 ? ALL : new TraceIdSample(Long.highestOneBit(oneIn - 1) * 2);
  }

  public boolean isAll() {
    return oneIn == 1;
  }

  /** The largest hash in the sample, unsigned. */
  public long maxHash() {
    return -1L >>> Long.numberOfTrailingZeros(oneIn);
  }

  public boolean contains(TraceId id) {
    return Long.compareUnsigned(id.low() * MULTIPLIER, maxHash()) <= 0;
  }
}
