package io.meshspan.store.clickhouse;

import io.meshspan.store.StoreCounts;
import io.meshspan.store.bytes.LongSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Queries for the size and the time range of a store. */
final class StatisticsQueries {
  /** The approximate number of index rows that are read to count traces. */
  private static final long MAX_ROWS = 100_000;

  private StatisticsQueries() {}

  static OptionalLong earliestStart(QuerySession session) {
    String spans = session.tables().spans();
    Sql sql =
        new Sql()
            .select(
                "min(start) FROM "
                    + spans
                    + " WHERE minute = (SELECT minute FROM "
                    + spans
                    + " ORDER BY minute LIMIT 1) HAVING count() > 0");
    return session.shards().list(sql, RowBinaryReader::int64).stream()
        .mapToLong(each -> each)
        .min();
  }

  /**
   * Span counts include duplicates. In a large store, the trace count is estimated from a range of
   * trace ids.
   */
  static StoreCounts counts(QuerySession session) {
    TableNames tables = session.tables();
    List<long[]> sizes =
        session
            .shards()
            .list(
                new Sql()
                    .select(
                        "assumeNotNull((SELECT count() FROM "
                            + tables.spans()
                            + ")), assumeNotNull((SELECT count() FROM "
                            + tables.traces()
                            + "))"),
                row -> new long[] {row.int64(), row.int64()});
    long oneIn = sizes.stream().mapToLong(each -> each[1]).sum() / MAX_ROWS + 1;
    String sample =
        oneIn == 1 ? "" : " AND trace_low BETWEEN 0 AND " + Long.divideUnsigned(-1L, oneIn);
    Sql sql =
        new Sql()
            .select(
                "groupUniqArray("
                    + 4 * MAX_ROWS
                    + ")(cityHash64(trace_high, trace_low)) FROM "
                    + tables.traces()
                    + " WHERE NOT is_link"
                    + sample);
    LongSet traces = new LongSet();
    session
        .shards()
        .list(sql, RowBinaryReader::int64s)
        .forEach(ids -> LongStream.of(ids).forEach(traces::add));
    return new StoreCounts(
        sizes.stream().mapToLong(each -> each[0]).sum(), traces.size() * oneIn, 0);
  }

  /** The size of the tables, on one replica of each shard. */
  static long bytes(QuerySession session) {
    Sql sql =
        new Sql()
            .select(
                "sum(ifNull(total_bytes, 0)) FROM system.tables WHERE database = currentDatabase() AND engine LIKE '%MergeTree'");
    return session.shards().list(sql, RowBinaryReader::int64).stream()
        .mapToLong(each -> each)
        .sum();
  }
}
