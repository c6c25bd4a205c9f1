package io.meshspan.store.clickhouse;

import io.meshspan.store.StoreWarning;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** The context of queries: shards, table names, catalog and warning listener. Thread-safe. */
final class QuerySession {
  private final Shards shards;
  private final TableNames tables;
  private final Catalog catalog;
  private final boolean isOneRequest;
  private volatile Refreshed refreshed;

  private record Refreshed(Catalog.Content content, long atNanos) {}

  /**
   * With {@code isOneRequest}, the catalog is refreshed at most every five seconds instead of for
   * each query.
   */
  QuerySession(Shards shards, TableNames tables, Catalog catalog, boolean isOneRequest) {
    this.shards = shards;
    this.tables = tables;
    this.catalog = catalog;
    this.isOneRequest = isOneRequest;
  }

  QuerySession withWarnings(Consumer<StoreWarning> listener) {
    return new QuerySession(new Shards(shards.servers(), listener), tables, catalog, true);
  }

  Shards shards() {
    return shards;
  }

  TableNames tables() {
    return tables;
  }

  Catalog.Content catalog() {
    Refreshed last = refreshed;
    if (!isOneRequest
        || last == null
        || System.nanoTime() - last.atNanos() > Duration.ofSeconds(5).toNanos()) {
      last = new Refreshed(catalog.refresh(shards), System.nanoTime());
      refreshed = last;
    }
    return last.content();
  }

  /** Parses a row with spans or sources. */
  interface Parser<T> {
    T parse(SpanDecoder spans, RowBinaryReader row) throws IOException;
  }

  /** A query for {@link Shards}, with a parser for each server. */
  <T> Function<ClickHouseServer, Shards.Query<T>> query(Sql sql, Parser<T> parser) {
    return server -> {
      SpanDecoder spans = new SpanDecoder(catalog, server);
      return new Shards.Query<>(sql, row -> parser.parse(spans, row));
    };
  }
}
