package io.meshspan.store.clickhouse;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import java.time.Duration;

/** Sizes the samples of traces that are read at once. */
final class Samples {
  /** The spans that a query may hold in memory. */
  static final long MAX_SPANS = 300_000;

  private static final long MIN_MARGIN_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_MARGIN_NANOS = Duration.ofMinutes(10).toNanos();

  private Samples() {}

  /** Where the other spans of the traces in a range are looked for. */
  static TimeRange withMargin(TimeRange range) {
    long length = range.endEpochNanos() - range.startEpochNanos();
    return range.widenedBy(Math.max(MIN_MARGIN_NANOS, Math.min(length / 8, MAX_MARGIN_NANOS)));
  }

  /** The spans in the minutes of a range. */
  static long spansIn(Session session, TimeRange range) {
    long start = Math.max(1, range.startEpochNanos());
    long end = Math.max(1, range.endEpochNanos());
    Sql sql =
        new Sql()
            .select(
                "sum(spans) FROM "
                    + session.tables().sums()
                    + " WHERE minute BETWEEN "
                    + SpanRollup.minuteOf(start)
                    + " AND "
                    + SpanRollup.minuteOf(end));
    return session.shards().list(sql, RowReader::int64).stream().mapToLong(each -> each).sum();
  }
}
