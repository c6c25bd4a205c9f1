package io.meshspan.query.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.store.model.TraceId;
import java.util.Arrays;
import java.util.Optional;

/**
 * The durations of one or more spans, in nanoseconds.
 *
 * @param slowest the trace of the longest
 */
public record Timing(
    int count,
    @JsonProperty("p50Nano") long p50,
    @JsonProperty("p99Nano") long p99,
    @JsonProperty("maxNano") long max,
    @JsonProperty("traceId") TraceId slowest) {
  /** Brokers record a batch as slow from this duration on. */
  public static final long SLOW_NANOS = 250_000_000;

  @JsonProperty
  public boolean isSlow() {
    return p99 >= SLOW_NANOS;
  }

  /** Collects durations. Not thread-safe. */
  static final class Collector {
    private long[] durations = new long[4];
    private int count;
    private long max = -1;
    private TraceId slowest;

    void add(long nanos, TraceId trace) {
      if (count == durations.length) {
        durations = Arrays.copyOf(durations, 2 * count);
      }
      durations[count++] = nanos;
      if (nanos > max) {
        max = nanos;
        slowest = trace;
      }
    }

    /** Empty if nothing was added. */
    Optional<Timing> timing() {
      Arrays.sort(durations, 0, count);
      return count == 0
          ? Optional.empty()
          : Optional.of(new Timing(count, percentile(50), percentile(99), max, slowest));
    }

    /** By nearest rank. */
    private long percentile(int percent) {
      return durations[(int) (((long) count * percent + 99) / 100) - 1];
    }
  }
}
