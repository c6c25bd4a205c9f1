package io.meshspan.store.clickhouse;

import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sources and operations of all shards, in memory. A request first reads what was added since
 * the last one. Thread-safe.
 */
final class Catalog {
  /** Beyond this, SQL narrows no query by names and resources. */
  private static final int MAX_ENTRIES = 300_000;

  /** Entries become visible a little after their time, on a replica later. */
  private static final long OVERLAP_MILLIS = 30_000;

  /** Drops what has expired, and finds what a replica got late. */
  private static final long RELOAD_NANOS = Duration.ofMinutes(10).toNanos();

  private final Tables tables;
  private volatile Content content = new Content();

  /** What was read since the last reload. */
  static final class Content {
    private final long createdNanos = System.nanoTime();
    private final Map<Server, Long> readUntil = new ConcurrentHashMap<>();
    private final Map<Long, Source> sources = new ConcurrentHashMap<>();
    private final Map<Resource, Resource> resources = new ConcurrentHashMap<>();
    private final Set<CatalogEntry> operations = ConcurrentHashMap.newKeySet();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private volatile boolean isComplete = true;
    private volatile boolean hasIncompleteFragments;

    private void add(CatalogEntry entry) {
      if (entry.equals(CatalogEntry.INCOMPLETE)) {
        hasIncompleteFragments = true;
      } else if (sources.size() + operations.size() >= MAX_ENTRIES) {
        isComplete = false;
      } else if (entry.sort() == CatalogEntry.SOURCE) {
        sources.computeIfAbsent(entry.id(), any -> shared(Source.of(entry.body())));
      } else {
        names.add(entry.name());
        operations.add(entry);
      }
    }

    /** Queries cache their results by the identity of resources. */
    private Source shared(Source source) {
      return new Source(resources.computeIfAbsent(source.resource(), same -> same), source.scope());
    }

    Map<Long, Source> sources() {
      return sources;
    }

    Set<Resource> resources() {
      return resources.keySet();
    }

    Set<CatalogEntry> operations() {
      return operations;
    }

    /** The names of spans. */
    Set<String> names() {
      return names;
    }

    boolean hasIncompleteFragments() {
      return hasIncompleteFragments || !isComplete;
    }

    boolean isComplete() {
      return isComplete;
    }
  }

  private record Row(Server server, CatalogEntry entry) {}

  Catalog(Tables tables) {
    this.tables = tables;
  }

  /** Returns the entries of all spans that were acknowledged before this call. */
  Content refresh(Shards shards) {
    Content into =
        System.nanoTime() - content.createdNanos > RELOAD_NANOS ? new Content() : content;
    List<Row> rows =
        shards.list(
            server ->
                new Shards.Query<>(
                    // The row of sort 0 has the server's time.
                    new Sql()
                        .select(
                            "* FROM (SELECT "
                                + CatalogEntry.COLUMNS
                                + " FROM "
                                + tables.catalog()
                                + " WHERE sort != "
                                + CatalogEntry.KEY
                                + " AND written >= fromUnixTimestamp64Milli(toInt64("
                                + into.readUntil.getOrDefault(server, 0L)
                                + "))"
                                + " LIMIT 1 BY "
                                + CatalogEntry.COLUMNS
                                + " LIMIT "
                                + (MAX_ENTRIES + 1)
                                + " UNION ALL SELECT 0, toUnixTimestamp64Milli(now64(3)), '', '')"),
                    row -> new Row(server, CatalogEntry.read(row))));
    rows.stream().filter(row -> row.entry().sort() != 0).forEach(row -> into.add(row.entry()));
    rows.stream()
        .filter(row -> row.entry().sort() == 0)
        .forEach(row -> into.readUntil.put(row.server(), row.entry().id() - OVERLAP_MILLIS));
    content = into;
    return into;
  }

  /** The source of a row that a server has returned. */
  Source source(long id, Server server) {
    Content current = content;
    Source known = current.sources.get(id);
    if (known != null) {
      return known;
    }
    Sql sql =
        new Sql()
            .select(
                CatalogEntry.COLUMNS
                    + " FROM "
                    + server.qualified(tables.catalog())
                    + " WHERE sort = "
                    + CatalogEntry.SOURCE
                    + " AND id = "
                    + id
                    + " LIMIT 1");
    List<CatalogEntry> found = server.list(sql, CatalogEntry::read);
    if (found.isEmpty()) {
      // A replica may get spans before their entries.
      return new Source(new Resource(List.of()), Scope.UNKNOWN);
    }
    current.add(found.get(0));
    return current.sources.getOrDefault(id, Source.of(found.get(0).body()));
  }
}
