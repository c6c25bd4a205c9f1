package io.meshspan.store.clickhouse;

import io.meshspan.store.clickhouse.ClickHouseException.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers of a store. A health-check thread per server marks it up or down, notes whether it is
 * behind its replicas, and recreates its tables if it returns without them. Thread-safe.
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
  private final Map<ClickHouseServer, BalancerDetector> balancers = new ConcurrentHashMap<>();

  /**
   * The shards whose TTL is set or being set. That happens once, on one replica: another process
   * may change it later, and ClickHouse refuses concurrent changes.
   */
  private final Set<String> shardsWithTtl = ConcurrentHashMap.newKeySet();

  private volatile Duration keepFor;
  private volatile List<String> unknownShards = List.of();

  private ServerPool(ClickHouseOptions options) {
    this.options = options;
    this.all = options.urls().stream().map(url -> new ClickHouseServer(url, options)).toList();
    this.keepFor = options.keepFor().orElse(ClickHouseOptions.DEFAULT_KEEP_FOR);
  }

  /** Throws {@link ClickHouseException} if a server is misconfigured, or none answers. */
  static ServerPool open(ClickHouseOptions options, Consumer<String> log) {
    ServerPool servers = new ServerPool(options);
    // New servers are last, so that their tables get the TTL of the existing ones.
    List<ClickHouseServer> withoutTables = new CopyOnWriteArrayList<>();
    servers.inParallel(
        servers.all,
        each -> {
          if (servers.schema(each).exists()) {
            servers.check(each);
          } else {
            withoutTables.add(each);
          }
        });
    servers.inParallel(withoutTables, servers::check);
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

  private void inParallel(List<ClickHouseServer> servers, Consumer<ClickHouseServer> step) {
    servers.stream()
        .map(each -> CompletableFuture.runAsync(() -> attempt(each, step), threads))
        .toList()
        .forEach(CompletableFuture::join);
  }

  static String messages(List<ClickHouseException> failures) {
    return failures.stream()
        .map(Throwable::getMessage)
        .distinct()
        .collect(Collectors.joining(". "));
  }

  private void watch(ClickHouseServer server, Consumer<String> log) {
    boolean wasUp = true;
    boolean hadProblem = false;
    try {
      do {
        boolean isUp = server.isUp();
        Optional<String> problem = server.problem();
        if (isUp && !wasUp) {
          log.accept("ClickHouse at " + server.url() + " answers again");
        } else if (hadProblem && problem.isEmpty()) {
          log.accept("ClickHouse at " + server.url() + " is healthy again");
        }
        if (isUp != wasUp || !hadProblem) {
          problem.ifPresent(log);
        }
        wasUp = isUp;
        hadProblem = problem.isPresent();
        attempt(server, this::check);
      } while (!closed.await(CHECK_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Schema schema(ClickHouseServer server) {
    return new Schema(server, options.database());
  }

  private void check(ClickHouseServer server) {
    boolean wasUp = server.isUp();
    String shard =
        wasUp ? server.shard() : schema(server).migrate(options.keepFor().orElse(keepFor));
    Schema.SpansTable table =
        schema(server)
            .spansTable()
            .orElseThrow(
                () ->
                    new ClickHouseException(
                        Kind.UNREACHABLE,
                        "ClickHouse at " + server.url() + " has lost its tables"));
    server.update(
        table.isReplicated() ? ReplicaState.of(server, options.database()) : ReplicaState.CURRENT,
        balancers
            .computeIfAbsent(server, any -> new BalancerDetector())
            .isSharedAfter(table.uuid()));
    if (!wasUp || !shardsWithTtl.contains(shard)) {
      reconcileTtl(server, shard);
    }
    if (!wasUp) {
      server.markUp(shard);
    }
  }

  private void reconcileTtl(ClickHouseServer server, String shard) {
    Retention retention = new Retention(server, options.database());
    Optional<Duration> current = retention.keepFor();
    synchronized (shardsWithTtl) {
      // At its first check, a replica may not have the TTL that was just set on another.
      if ((server.generation() > 0 && !server.isUp()) || !shardsWithTtl.contains(shard)) {
        keepFor = current.orElse(keepFor);
      }
      if (server.replicaState().isReadOnly() || !shardsWithTtl.add(shard)) {
        return;
      }
    }
    Duration wanted = options.keepFor().or(() -> current).orElse(keepFor);
    boolean isSet = false;
    try {
      isSet = (options.keepFor().isEmpty() && current.isPresent()) || retention.change(wanted);
    } finally {
      if (isSet) {
        keepFor = wanted;
      } else {
        shardsWithTtl.remove(shard);
      }
    }
  }

  private static void attempt(ClickHouseServer server, Consumer<ClickHouseServer> step) {
    try {
      step.accept(server);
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

  /** The replicas of each shard, the most up-to-date first, else in the order of the options. */
  Collection<List<ClickHouseServer>> shards() {
    // A snapshot, since health checks change the states during the sort.
    return all.stream()
        .map(each -> Map.entry(each, each.replicaState()))
        .sorted(Map.Entry.comparingByValue(ReplicaState.BEST_FIRST))
        .map(Map.Entry::getKey)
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

  /** Records the URLs of the shards that only other backends have. */
  void setUnknownShards(List<String> urls) {
    unknownShards = urls;
  }

  /** A message for each shard that only other backends have. */
  Stream<String> unknownShardErrors() {
    return unknownShards.stream()
        .map("Another backend uses the shard at %s; add it to this backend's --store"::formatted);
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
