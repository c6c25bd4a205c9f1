package io.meshspan.store.clickhouse;

import java.io.IOException;
import java.time.Duration;

/**
 * A row of the catalog table. It is inserted before the spans that refer to it. The column for
 * {@code type} is named {@code type}.
 */
record CatalogEntry(int type, long id, String name, String body) {
  static final String COLUMNS = "sort, id, name, body";

  /** The id and body of a {@link SpanSource}. */
  static final int SOURCE = 1;

  /** A span's kind, name and service. */
  static final int OPERATION = 2;

  /**
   * A period, and the {@link FieldColumns#keyOf key} of an attribute that a span of that period
   * has.
   */
  static final int KEY = 3;

  /** Marks that the store has incomplete fragments, which searches must then read too. */
  static final CatalogEntry INCOMPLETE = new CatalogEntry(4, 0, "", "");

  private static final long PERIOD_NANOS = Duration.ofMinutes(10).toNanos();

  static long periodOf(long startEpochNanos) {
    return startEpochNanos / PERIOD_NANOS;
  }

  static CatalogEntry read(RowBinaryReader row) throws IOException {
    return new CatalogEntry(row.int8(), row.int64(), row.string(), row.string());
  }

  void write(RowBinaryWriter row) {
    row.int8(type);
    row.littleInt64(id);
    row.string(name);
    row.string(body);
  }
}
