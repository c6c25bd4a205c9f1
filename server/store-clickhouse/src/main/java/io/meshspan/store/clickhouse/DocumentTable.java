package io.meshspan.store.clickhouse;

import io.meshspan.store.SharedDocuments;
import io.meshspan.store.StoreUnavailableException;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/**
 * {@link SharedDocuments} in the table {@code documents}. Every server holds a full copy, and
 * listings repair stale copies. Listings also tell the backends of each other's shards.
 */
final class DocumentTable implements SharedDocuments {
  private static final String TABLE = "documents";
  private static final int MAX_SMALL_CHARS = 4_096;

  /** Younger documents are not repaired: their write may still be in flight. */
  private static final long REPAIR_AFTER_MILLIS = 5_000;

  /** The prefix of the documents in which backends announce their shards; the body is a URL. */
  private static final String SHARD = "shard/";

  /** A shard that no backend has announced for this long counts as removed. */
  private static final long SHARD_KEEP_MILLIS = 30_000;

  private static final String ELAPSED =
      "(toUnixTimestamp64Milli(now64(3)) - toUnixTimestamp64Milli(inserted))";

  /**
   * Orders by version, then prefers the lowest age, because a server's clock may have been set
   * ahead.
   */
  private static final Comparator<Row> NEWEST_LAST =
      Comparator.comparingLong(Row::version).thenComparingLong(row -> -row.ageMillis());

  private final ServerPool servers;
  private final Broadcast broadcast;
  private final Set<ClickHouseServer> repairing = ConcurrentHashMap.newKeySet();

  /**
   * A document on one server.
   *
   * @param keepMillis the remaining time to live
   */
  private record Row(
      String key, long version, long ageMillis, long keepMillis, Optional<String> body) {
    Document toDocument() {
      return new Document(key, version, Math.max(0, ageMillis), body);
    }
  }

  DocumentTable(ServerPool servers) {
    this.servers = servers;
    this.broadcast = new Broadcast(servers);
  }

  @Override
  public Listing list() {
    Map<ClickHouseServer, List<Row>> answers =
        broadcast.send(server -> select(server, new Sql(), "NOT is_large, small", "true"));
    Map<String, Row> newest = new HashMap<>();
    answers.values().stream()
        .flatMap(List::stream)
        .forEach(
            row ->
                newest.merge(
                    row.key(),
                    row,
                    (one, other) -> NEWEST_LAST.compare(one, other) < 0 ? other : one));
    answers.forEach((server, rows) -> repair(server, rows, newest.values()));
    exchangeShards(newest);
    return new Listing(
        newest.values().stream().collect(Collectors.toMap(Row::key, Row::toDocument)),
        servers.shardsUp().size());
  }

  /** Announces this backend's shards, and records those that only other backends have. */
  private void exchangeShards(Map<String, Row> newest) {
    Map<String, Row> others = new TreeMap<>(newest);
    others.keySet().removeIf(key -> !key.startsWith(SHARD));
    for (List<ClickHouseServer> replicas : servers.shards()) {
      ClickHouseServer server = replicas.get(0);
      String key = SHARD + server.shard();
      Row row = others.remove(key);
      Optional<String> url = Optional.of(server.url().toString());
      if (server.generation() == 0) { // it has never answered, so only its URL is known
        others.values().removeIf(other -> other.body().equals(url));
      } else if (row == null || row.ageMillis() > SHARD_KEEP_MILLIS / 3) {
        long version = Math.max(System.currentTimeMillis(), row == null ? 0 : row.version() + 1);
        write(key, version, url.get(), SHARD_KEEP_MILLIS);
      }
    }
    servers.setUnknownShards(others.values().stream().flatMap(row -> row.body().stream()).toList());
  }

  /**
   * The newest versions that have not expired.
   *
   * @param body two expressions: whether the body is selected, and the body
   */
  private static List<Row> select(ClickHouseServer server, Sql sql, String body, String condition) {
    sql.select(
        "key, toInt64(version), age_millis + %1$s, keep_millis - %1$s AS remaining, %2$s FROM %3$s"
                .formatted(ELAPSED, body, server.qualified(TABLE))
            + " WHERE remaining > 0 AND "
            + condition
            + " ORDER BY version DESC LIMIT 1 BY key");
    return server.list(sql, DocumentTable::parse);
  }

  private static Row parse(RowBinaryReader row) throws IOException {
    String key = row.string();
    long version = row.int64();
    long age = row.int64();
    long keep = row.int64();
    boolean hasBody = row.int8() != 0;
    return new Row(key, version, age, keep, Optional.of(row.string()).filter(any -> hasBody));
  }

  @Override
  public Optional<Document> read(String key) {
    return readRow(key).map(Row::toDocument);
  }

  private Optional<Row> readRow(String key) {
    return broadcast
        .send(
            server -> {
              Sql sql = new Sql();
              return select(server, sql, "true, concat(small, large)", "key = " + sql.text(key));
            })
        .values()
        .stream()
        .flatMap(List::stream)
        .max(NEWEST_LAST);
  }

  @Override
  public void write(String key, long version, String body, long keepMillis) {
    byte[] row = encode(new Row(key, version, 0, keepMillis, Optional.of(body)));
    var unused =
        broadcast.send(
            server -> {
              insert(server, List.of(row));
              return true;
            });
  }

  private static byte[] encode(Row row) {
    String body = row.body().orElseThrow();
    boolean isLarge = body.length() > MAX_SMALL_CHARS;
    RowBinaryWriter bytes = new RowBinaryWriter();
    bytes.string(row.key());
    bytes.littleInt64(row.version());
    bytes.littleInt64(row.ageMillis());
    bytes.littleInt64(row.keepMillis());
    bytes.string(isLarge ? "" : body);
    bytes.string(isLarge ? body : "");
    return bytes.toBytes();
  }

  private static void insert(ClickHouseServer server, List<byte[]> rows) {
    server.insert(TABLE + " (key, version, age_millis, keep_millis, small, large)", rows);
  }

  /**
   * Read repair: copies missing versions to a server in the background. It may have been down, or
   * be new.
   */
  private void repair(ClickHouseServer server, List<Row> serverRows, Collection<Row> newest) {
    Map<String, Long> versions =
        serverRows.stream().collect(Collectors.toMap(Row::key, Row::version));
    List<Row> missing =
        newest.stream()
            .filter(row -> row.ageMillis() > REPAIR_AFTER_MILLIS)
            .filter(row -> row.keepMillis() > REPAIR_AFTER_MILLIS)
            .filter(row -> versions.getOrDefault(row.key(), Long.MIN_VALUE) < row.version())
            .toList();
    if (!missing.isEmpty() && repairing.add(server)) {
      try {
        servers.threads().execute(() -> copy(missing, server));
      } catch (RejectedExecutionException e) {
        throw new StoreUnavailableException("the store is closed");
      }
    }
  }

  private void copy(List<Row> rows, ClickHouseServer to) {
    try {
      insert(
          to,
          rows.stream()
              .flatMap(
                  row -> (row.body().isPresent() ? Optional.of(row) : readRow(row.key())).stream())
              .map(DocumentTable::encode)
              .toList());
    } catch (ClickHouseException e) {
      to.report(e);
    } catch (StoreUnavailableException e) {
      // The next listing tries again.
    } finally {
      repairing.remove(to);
    }
  }
}
