package io.meshspan.store.clickhouse;

import io.meshspan.store.clickhouse.ClickHouseException.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The servers of a store. A health-check thread per server marks it up or down, and recreates its
 * tables if it returns without them. Thread-safe.
 */
final class ServerPool implements AutoCloseable {
  private static final long CHECK_MILLIS = 1_000;

  private final ClickHouseOptions options;
  private final List<ClickHouseServer> all;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          task -> {
            Thread thread = new Thread(task, "meshspan-clickhouse");
            thread.setDaemon(true);
            return thread;
          });
  private volatile Duration keepFor;

  private ServerPool(ClickHouseOptions options) {
    this.options = options;
    this.all = options.urls().stream().map(url -> new ClickHouseServer(url, options)).toList();
    this.keepFor = options.keepFor().orElse(ClickHouseOptions.DEFAULT_KEEP_FOR);
  }

  /** Throws {@link ClickHouseException} if a server is misconfigured, or none answers. */
  static ServerPool open(ClickHouseOptions options, Consumer<String> log) {
    ServerPool servers = new ServerPool(options);
    servers.all.stream()
        .map(each -> CompletableFuture.runAsync(() -> servers.check(each), servers.threads))
        .toList()
        .forEach(CompletableFuture::join);
    List<ClickHouseException> failures =
        servers.all.stream().flatMap(each -> each.failure().stream()).toList();
    Optional<ClickHouseException> fatal =
        failures.stream().filter(each -> each.kind() == Kind.MISCONFIGURED).findFirst();
    if (fatal.isPresent() || failures.size() == servers.all.size()) {
      servers.close();
      throw fatal.orElseGet(() -> new ClickHouseException(Kind.UNREACHABLE, messages(failures)));
    }
    servers.all.forEach(each -> servers.threads.execute(() -> servers.watch(each, log)));
    return servers;
  }

  static String messages(List<ClickHouseException> failures) {
    return failures.stream()
        .map(Throwable::getMessage)
        .distinct()
        .collect(Collectors.joining(". "));
  }

  private void watch(ClickHouseServer server, Consumer<String> log) {
    boolean wasUp = true;
    try {
      do {
        Optional<ClickHouseException> failure = server.failure();
        if (wasUp && failure.isPresent()) {
          log.accept(failure.get().getMessage());
        } else if (!wasUp && failure.isEmpty()) {
          log.accept("ClickHouse at " + server.url() + " answers again");
        }
        wasUp = failure.isEmpty();
        check(server);
      } while (!closed.await(CHECK_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(ClickHouseServer server) {
    try {
      if (server.isUp()) {
        server.list(new Sql().select("1"), RowBinaryReader::int8);
      } else {
        // Another process may have changed the TTL since this one has set it.
        Optional<Duration> wanted = server.generation() == 0 ? options.keepFor() : Optional.empty();
        Schema.State state = new Schema(server, options.database(), wanted).migrate(keepFor);
        keepFor = state.keepFor();
        server.markUp(state.shard());
      }
    } catch (ClickHouseException e) {
      // A failed request, such as a brief memory shortage, does not mark a running server down.
      if (e.kind() != Kind.REQUEST || !server.isUp()) {
        server.markDown(e);
      }
    }
  }

  List<ClickHouseServer> all() {
    return all;
  }

  /** The replicas of each shard, in the order of the options. */
  Collection<List<ClickHouseServer>> shards() {
    return all.stream()
        .collect(
            Collectors.groupingBy(ClickHouseServer::shard, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** The names of the shards with a replica that is up. */
  Set<String> shardsUp() {
    return all.stream()
        .filter(ClickHouseServer::isUp)
        .map(ClickHouseServer::shard)
        .collect(Collectors.toSet());
  }

  /** The tables' TTL. */
  Duration keepFor() {
    return keepFor;
  }

  /** An unbounded pool of daemon threads. */
  ExecutorService threads() {
    return threads;
  }

  @Override
  public void close() {
    closed.countDown();
    threads.shutdown();
  }
}
