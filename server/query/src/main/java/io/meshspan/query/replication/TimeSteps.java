package io.meshspan.query.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.store.TimeRange;
import java.time.Duration;

/**
 * Divides a time range into about 120 steps, or fewer that are two seconds long.
 *
 * @param start of the first step; a multiple of the step, so that a live view does not jitter
 */
public record TimeSteps(@Json.UnixNano long start, @JsonProperty("stepNano") long nanos) {
  private static final int COUNT = 120;

  /** Each step then has a report of every broker. */
  private static final long SHORTEST = Duration.ofSeconds(2).toNanos();

  public static TimeSteps of(TimeRange range) {
    long nanos =
        Math.max(SHORTEST, range.endEpochNanos() / COUNT - range.startEpochNanos() / COUNT);
    return new TimeSteps(range.startEpochNanos() - range.startEpochNanos() % nanos, nanos);
  }

  public int indexOf(long time) {
    return (int) ((time - start) / nanos);
  }
}
