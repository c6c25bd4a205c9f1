package io.meshspan.store.clickhouse;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import java.time.Duration;

/** Limits and estimates for queries that read a sample of traces into memory. */
final class SampleLimits {
  /** The maximum number of spans that a query holds in memory. */
  static final long MAX_SPANS = 300_000;

  private static final long MIN_MARGIN_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_MARGIN_NANOS = Duration.ofMinutes(10).toNanos();

  private SampleLimits() {}

  /** Widens a range to include most other spans of its traces. */
  static TimeRange withMargin(TimeRange range) {
    long length = range.endEpochNanos() - range.startEpochNanos();
    return range.widenedBy(Math.max(MIN_MARGIN_NANOS, Math.min(length / 8, MAX_MARGIN_NANOS)));
  }

  /** Counts the spans in all minutes that a range touches. */
  static long spansIn(QuerySession session, TimeRange range) {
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
    return session.shards().list(sql, RowBinaryReader::int64).stream()
        .mapToLong(each -> each)
        .sum();
  }
}
