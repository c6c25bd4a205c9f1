package io.meshspan.store.clickhouse;

import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.segment.EnumCodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Reads rollups: whole minutes from the table {@code sums}, and the partial minutes at both ends
 * from spans.
 */
final class RollupQuery {
  /** {@link SpanRollup#bucket} in SQL; it must match the table {@code sums}. */
  static final String BUCKET = "if(nanos <= 1, 0, bitCount(roundToExp2(nanos - 1) - 1) + 1)";

  private static final long MINUTE = SpanRollup.MINUTE_NANOS;

  private RollupQuery() {}

  /** With {@code byName}, groups by name and status only. */
  static List<SpanRollup> read(QuerySession session, TimeRange range, boolean byName) {
    long start = Math.max(1, range.startEpochNanos());
    long end = range.endEpochNanos();
    long firstWhole = SpanRollup.minuteOf(start) + ((start - 1) % MINUTE == 0 ? 0 : 1);
    long lastWhole = end / MINUTE - 1;
    String series =
        byName
            ? "'' AS of_service, name, 0 AS of_kind, status"
            : "service AS of_service, name, kind AS of_kind, status";
    String sums =
        "SELECT minute, "
            + series
            + ", bucket, spans, total FROM "
            + session.tables().sums()
            + " WHERE minute BETWEEN "
            + firstWhole
            + " AND "
            + lastWhole;
    String ends =
        "SELECT minute, "
            + series
            + ", toUInt8("
            + BUCKET
            + ") AS bucket, toInt64(count()), sum(nanos) FROM "
            + session.tables().spans()
            + " WHERE "
            + SqlCondition.during(range)
            + " AND (minute < "
            + firstWhole
            + " OR minute > "
            + lastWhole
            + ") AND NOT incomplete GROUP BY minute, of_service, name, of_kind, status, bucket";
    Sql sql =
        new Sql()
            .select(
                "minute, of_service, name, of_kind, status, sum(total), sumMap([bucket], [spans]) FROM ("
                    + sums
                    + " UNION ALL "
                    + ends
                    + ") GROUP BY minute, of_service, name, of_kind, status");
    return session.shards().list(sql, RollupQuery::parse);
  }

  private static SpanRollup parse(RowBinaryReader row) throws IOException {
    int minute = row.int32();
    String service = row.sharedString();
    String name = row.sharedString();
    SpanKind kind = EnumCodes.KINDS.get(row.int8());
    Status.Code status = EnumCodes.STATUSES.get(row.int8());
    long total = row.int64();
    byte[] buckets = row.bytes();
    long[] counts = row.int64s();
    List<Long> durations =
        new ArrayList<>(Collections.nCopies(buckets[buckets.length - 1] + 1, 0L));
    for (int i = 0; i < buckets.length; i++) {
      durations.set(buckets[i], counts[i]);
    }
    return new SpanRollup(
        minute, service, name, kind, status, LongStream.of(counts).sum(), total, durations);
  }
}
