package io.meshspan.store.clickhouse;

import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * An in-memory copy of all shards' catalog tables: span sources and operations. Each request first
 * reads the entries added since the last one. One read runs at a time, and serves all requests that
 * came before it began. Thread-safe.
 */
final class Catalog {
  /**
   * Beyond this size the catalog is incomplete, and conditions on names and resources are not
   * pushed down to SQL.
   */
  private static final int MAX_ENTRIES = 300_000;

  /**
   * Refreshes overlap by this much, because entries become visible after their timestamp,
   * especially on replicas.
   */
  private static final long OVERLAP_MILLIS = 30_000;

  /**
   * The interval of full reloads, which drop expired entries and find those that were replicated
   * late.
   */
  private static final long RELOAD_NANOS = Duration.ofMinutes(10).toNanos();

  private final TableNames tables;
  private final LongSupplier nanoTime;
  private final ReentrantLock reading = new ReentrantLock();
  private volatile Content content;

  /** How many reads have begun. */
  private final AtomicLong reads = new AtomicLong();

  /** Guarded by the lock. */
  private Read lastRead = new Read(0, List.of(), Optional.empty());

  /** The outcome of a read, for all requests that share it. */
  private record Read(long number, List<StoreWarning> warnings, Optional<String> failure) {}

  /** The entries read since the last full reload. */
  static final class Content {
    private final long createdNanos;
    private final Map<ClickHouseServer, Long> readUntil = new ConcurrentHashMap<>();
    private final Map<Long, SpanSource> sources = new ConcurrentHashMap<>();
    private final Map<Resource, Resource> resources = new ConcurrentHashMap<>();
    private final Set<CatalogEntry> operations = ConcurrentHashMap.newKeySet();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private volatile boolean isComplete = true;
    private volatile boolean hasIncompleteFragments;

    private Content(long createdNanos) {
      this.createdNanos = createdNanos;
    }

    private void add(CatalogEntry entry) {
      if (entry.equals(CatalogEntry.INCOMPLETE)) {
        hasIncompleteFragments = true;
      } else if (sources.size() + operations.size() >= MAX_ENTRIES) {
        isComplete = false;
      } else if (entry.type() == CatalogEntry.SOURCE) {
        sources.computeIfAbsent(entry.id(), any -> intern(SpanSource.of(entry.body())));
      } else {
        names.add(entry.name());
        operations.add(entry);
      }
    }

    /** Interns the resource, because queries cache results by its identity. */
    private SpanSource intern(SpanSource source) {
      return new SpanSource(
          resources.computeIfAbsent(source.resource(), same -> same), source.scope());
    }

    Map<Long, SpanSource> sources() {
      return sources;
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

  private record Row(ClickHouseServer server, CatalogEntry entry) {}

  Catalog(TableNames tables, LongSupplier nanoTime) {
    this.tables = tables;
    this.nanoTime = nanoTime;
    this.content = new Content(nanoTime.getAsLong());
  }

  /** Returns the entries of all spans that were acknowledged before this call. */
  Content refresh(Shards shards) {
    long readsBefore = reads.get();
    Read read;
    try {
      reading.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the query was interrupted");
    }
    try {
      if (lastRead.number() <= readsBefore) {
        lastRead = read(shards.servers());
      }
      read = lastRead;
    } finally {
      reading.unlock();
    }
    if (read.failure().isPresent()) {
      throw new StoreUnavailableException(read.failure().get());
    }
    read.warnings().forEach(each -> shards.warn(each.kind(), each.message()));
    return content;
  }

  private Read read(ServerPool servers) {
    long number = reads.incrementAndGet();
    List<StoreWarning> warnings = new ArrayList<>();
    try {
      load(new Shards(servers, warnings::add));
      return new Read(number, warnings, Optional.empty());
    } catch (StoreUnavailableException e) {
      return new Read(number, List.of(), Optional.of(e.getMessage()));
    }
  }

  private void load(Shards shards) {
    long now = nanoTime.getAsLong();
    Content into = now - content.createdNanos > RELOAD_NANOS ? new Content(now) : content;
    List<Row> rows =
        shards.list(
            server ->
                new Shards.Query<>(
                    // The extra row of type 0 carries the server's time.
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
    rows.stream().filter(row -> row.entry().type() != 0).forEach(row -> into.add(row.entry()));
    rows.stream()
        .filter(row -> row.entry().type() == 0)
        .forEach(row -> into.readUntil.put(row.server(), row.entry().id() - OVERLAP_MILLIS));
    content = into;
  }

  /** Resolves a source id from a server's row, and queries that server if the id is unknown. */
  SpanSource source(long id, ClickHouseServer server) {
    Content current = content;
    SpanSource known = current.sources.get(id);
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
      // A replica may receive spans before their catalog entries.
      return new SpanSource(new Resource(List.of()), Scope.UNKNOWN);
    }
    current.add(found.get(0));
    return current.sources.getOrDefault(id, SpanSource.of(found.get(0).body()));
  }
}
