package io.meshspan.store.clickhouse;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * One server of ClickHouse, and what is known of its health. Its methods throw {@link
 * ClickHouseException}. Thread-safe.
 */
final class Server {
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration DDL_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration INSERT_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(60);

  private final URI url;
  private final ClickHouseOptions options;

  /** One instance, since the JDK keeps connections for each. */
  private final Optional<SSLSocketFactory> sockets;

  private final Set<Exchange> inserts = ConcurrentHashMap.newKeySet();
  private final AtomicInteger starts = new AtomicInteger();
  private volatile Optional<ClickHouseException> failure;
  private volatile String shard;

  Server(URI url, ClickHouseOptions options) {
    this.url = url;
    this.options = options;
    this.sockets = options.tls().map(SSLContext::getSocketFactory);
    this.shard = url.toString();
    this.failure =
        Optional.of(
            new ClickHouseException(
                ClickHouseException.Kind.UNREACHABLE,
                "ClickHouse at " + url + " has not answered yet"));
  }

  URI url() {
    return url;
  }

  /** The name of a table for {@link #execute} and {@link #list}. */
  String qualified(String table) {
    return "`" + options.database() + "`." + table;
  }

  /** Equal for servers that have the same rows. A server that never answered is its own shard. */
  String shard() {
    return shard;
  }

  /** Why the server is not used now. */
  Optional<ClickHouseException> failure() {
    return failure;
  }

  boolean isUp() {
    return failure.isEmpty();
  }

  /** How often it came up. It may have lost rows in between. */
  int starts() {
    return starts.get();
  }

  void markUp(String ofShard) {
    shard = ofShard;
    starts.incrementAndGet();
    failure = Optional.empty();
  }

  /** Also ends inserts: writing to a frozen server has no timeout. */
  void markDown(ClickHouseException reason) {
    failure = Optional.of(reason);
    inserts.forEach(Exchange::abort);
  }

  /** A request outside the database, which may not exist. */
  private Exchange exchange() {
    return new Exchange(url, options, sockets).with("default_format", "RowBinary");
  }

  /** Runs a statement whose tables are qualified. */
  void execute(Sql sql) {
    call(
        () -> {
          try (InputStream body = exchange().send(sql, DDL_TIMEOUT)) {
            body.readAllBytes();
          }
        });
  }

  /** Runs a small query whose tables are qualified. */
  <T> List<T> list(Sql sql, RowReader.Parser<T> parser) {
    List<T> rows = new ArrayList<>();
    read(exchange(), sql, SHORT_TIMEOUT, parser, rows::add);
    return rows;
  }

  /** A request for {@link #read}, which another thread can abort. */
  Exchange query() {
    return exchange()
        .with("database", options.database())
        .with("readonly", 2)
        .with("cancel_http_readonly_queries_on_client_close", 1)
        .with("max_execution_time", QUERY_TIMEOUT.toSeconds())
        .with("precise_float_parsing", 1);
  }

  /** Passes rows to a consumer until it returns false. */
  <T> void read(Exchange query, Sql sql, RowReader.Parser<T> parser, Predicate<T> consumer) {
    read(query, sql, QUERY_TIMEOUT.plus(SHORT_TIMEOUT), parser, consumer);
  }

  private <T> void read(
      Exchange query,
      Sql sql,
      Duration timeout,
      RowReader.Parser<T> parser,
      Predicate<T> consumer) {
    call(
        () -> {
          try (InputStream body = query.send(sql, timeout)) {
            RowReader rows = new RowReader(body);
            while (rows.next()) {
              if (!consumer.test(parser.parse(rows))) {
                query.abort();
                break;
              }
            }
          }
        });
  }

  /**
   * Inserts rows in RowBinary, and returns when the server has them.
   *
   * @param table with its columns, as after {@code INSERT INTO}
   */
  void insert(String table, List<byte[]> rows) {
    Exchange insert =
        exchange()
            .with("database", options.database())
            .with("query", "INSERT INTO " + table + " FORMAT RowBinary")
            .with("async_insert", 0)
            // Replicated tables would drop a block that equals an earlier one, such as the same
            // sums.
            .with("insert_deduplication_token", UUID.randomUUID())
            .with("materialize_skip_indexes_on_insert", 0);
    inserts.add(insert);
    try {
      call(
          () -> {
            try (InputStream body = insert.post("application/octet-stream", rows, INSERT_TIMEOUT)) {
              if (body.readAllBytes().length > 0) {
                throw new IOException("an insert was answered with an error");
              }
            }
          });
    } finally {
      inserts.remove(insert);
    }
  }

  private interface Call {
    void run() throws IOException;
  }

  private void call(Call request) {
    try {
      request.run();
    } catch (IOException e) {
      throw Failures.of(url, e);
    }
  }

  /** Stops using the server if a request's failure says that others would fail too. */
  void report(ClickHouseException e) {
    if (e.kind() != ClickHouseException.Kind.REQUEST) {
      markDown(e);
    }
  }
}
