package io.meshspan.store.clickhouse;

import io.meshspan.store.StoreWarning;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/** The access of one request to a store's tables. Thread-safe. */
final class Session {
  private final Shards shards;
  private final Tables tables;
  private final Catalog catalog;
  private final boolean isOneRequest;
  private volatile Refreshed refreshed;

  private record Refreshed(Catalog.Content content, long atNanos) {}

  /** With {@code isOneRequest}, the queries of some seconds share a refresh of the catalog. */
  Session(Shards shards, Tables tables, Catalog catalog, boolean isOneRequest) {
    this.shards = shards;
    this.tables = tables;
    this.catalog = catalog;
    this.isOneRequest = isOneRequest;
  }

  Session withWarnings(Consumer<StoreWarning> listener) {
    return new Session(new Shards(shards.servers(), listener), tables, catalog, true);
  }

  Shards shards() {
    return shards;
  }

  Tables tables() {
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
    T parse(SpanRows spans, RowReader row) throws IOException;
  }

  /** A query for {@link Shards}, with a parser for each server. */
  <T> Function<Server, Shards.Query<T>> query(Sql sql, Parser<T> parser) {
    return server -> {
      SpanRows spans = new SpanRows(catalog, server);
      return new Shards.Query<>(sql, row -> parser.parse(spans, row));
    };
  }
}
