package io.meshspan.store.clickhouse;

import java.io.IOException;
import java.time.Duration;

/** A row of the catalog. A server gets it before the spans that rely on it. */
record CatalogEntry(int sort, long id, String name, String body) {
  static final String COLUMNS = "sort, id, name, body";

  /** The id and body of a {@link Source}. */
  static final int SOURCE = 1;

  /** A span's kind, name and service. */
  static final int OPERATION = 2;

  /** A period, and the {@link Fields#keyOf key} of an attribute that a span of that period has. */
  static final int KEY = 3;

  /** Says that some spans are incomplete fragments, which searches must then read. */
  static final CatalogEntry INCOMPLETE = new CatalogEntry(4, 0, "", "");

  private static final long PERIOD_NANOS = Duration.ofMinutes(10).toNanos();

  static long periodOf(long startEpochNanos) {
    return startEpochNanos / PERIOD_NANOS;
  }

  static CatalogEntry read(RowReader row) throws IOException {
    return new CatalogEntry(row.int8(), row.int64(), row.string(), row.string());
  }

  void write(RowWriter row) {
    row.int8(sort);
    row.littleInt64(id);
    row.string(name);
    row.string(body);
  }
}
