package io.meshspan.query.series;

import io.meshspan.store.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Series in order of their labels.
 *
 * @param isPartial whether a limit was exceeded
 */
public record SeriesResult(List<Series> series, boolean isPartial) {
  public SeriesResult {
    series = List.copyOf(series);
  }

  /** Selects the intervals that end in this time range, and their exemplars. */
  public SeriesResult within(TimeRange range) {
    long after = TimeUnit.NANOSECONDS.toMillis(range.startEpochNanos() - 1);
    long last = TimeUnit.NANOSECONDS.toMillis(range.endEpochNanos());
    List<Series> left = new ArrayList<>();
    for (Series each : series) {
      List<Series.Sample> samples =
          each.samples().stream()
              .filter(sample -> sample.epochMillis() > after && sample.epochMillis() <= last)
              .toList();
      if (!samples.isEmpty()) {
        left.add(
            new Series(
                each.labels(),
                samples,
                each.exemplars().stream()
                    .filter(span -> span.epochMillis() >= after && span.epochMillis() <= last)
                    .toList()));
      }
    }
    return new SeriesResult(left, isPartial);
  }
}
