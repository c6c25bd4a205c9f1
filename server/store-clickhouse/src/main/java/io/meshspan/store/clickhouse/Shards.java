package io.meshspan.store.clickhouse;

import io.meshspan.store.StoreUnavailableException;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TraceVisitor.Next;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Scatter-gather: sends a query to one replica of each shard in parallel, and warns about shards
 * that are missing from the result, or that only a stale replica has answered for.
 */
final class Shards {
  private static final int CHUNK_ROWS = 512;
  private static final long IDLE_MILLIS = 50;

  private final ServerPool servers;
  private final Consumer<StoreWarning> warnings;
  private final boolean warnsOfStaleReplicas;

  /** A query for one server; its parser runs on another thread. */
  record Query<T>(Sql sql, RowBinaryReader.Parser<T> parser) {}

  Shards(ServerPool servers, Consumer<StoreWarning> warnings) {
    this(servers, warnings, true);
  }

  private Shards(
      ServerPool servers, Consumer<StoreWarning> warnings, boolean warnsOfStaleReplicas) {
    this.servers = servers;
    this.warnings = warnings;
    this.warnsOfStaleReplicas = warnsOfStaleReplicas;
  }

  /** Returns a copy that warns only about shards that are missing. */
  Shards acceptingStaleReplicas() {
    return new Shards(servers, warnings, false);
  }

  ServerPool servers() {
    return servers;
  }

  void warn(StoreWarning.Kind kind, String message) {
    warnings.accept(new StoreWarning(kind, message));
  }

  /** The rows of all shards, in any order. */
  <T> List<T> list(Sql sql, RowBinaryReader.Parser<T> parser) {
    return list(any -> new Query<>(sql, parser));
  }

  <T> List<T> list(Function<ClickHouseServer, Query<T>> query) {
    List<T> rows = new ArrayList<>();
    read(
        query,
        row -> {
          rows.add(row);
          return Next.CONTINUE;
        },
        () -> Next.CONTINUE);
    return rows;
  }

  /**
   * Passes the rows of all shards to a consumer on this thread, in any order.
   *
   * @param query called on other threads
   * @param onIdle called while no rows arrive
   * @return false if the consumer or {@code onIdle} stopped the query
   * @throws StoreUnavailableException if no shard answers
   */
  <T> boolean read(
      Function<ClickHouseServer, Query<T>> query,
      Function<T, Next> consumer,
      Supplier<Next> onIdle) {
    BlockingQueue<Chunk<T>> chunks = new ArrayBlockingQueue<>(8);
    List<ShardRead<T>> all =
        servers.shards().stream()
            .map(replicas -> new ShardRead<>(replicas, query, chunks))
            .toList();
    Set<ShardRead<T>> pending = new HashSet<>(all);
    List<ClickHouseException> failures = new ArrayList<>();
    try {
      all.forEach(servers.threads()::execute);
      while (!pending.isEmpty()) {
        Chunk<T> chunk = chunks.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        if (onIdle.get() == Next.STOP) {
          return false;
        } else if (chunk == null) {
          abandonDownShards(pending, failures);
        } else if (pending.contains(chunk.from())) {
          for (T row : chunk.rows()) {
            if (consumer.apply(row) == Next.STOP) {
              return false;
            }
          }
          if (chunk.isLast()) {
            pending.remove(chunk.from());
            chunk.from().failure().ifPresent(failures::add);
          }
        }
      }
      if (failures.size() == all.size()) {
        throw new StoreUnavailableException(ServerPool.messages(failures));
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the query was interrupted");
    } catch (RejectedExecutionException e) {
      throw new StoreUnavailableException("the store is closed");
    } finally {
      pending.forEach(this::cancel);
      // Also warns about shards that are down if the consumer stopped early.
      pending.forEach(each -> each.outage().ifPresent(failures::add));
      if (failures.size() < all.size()) {
        failures.forEach(
            each ->
                warn(
                    StoreWarning.Kind.PARTIAL,
                    "Spans may be missing, since a shard has not answered: "
                        + each.getMessage()
                        + "."));
      }
      servers
          .unknownShardErrors()
          .forEach(each -> warn(StoreWarning.Kind.PARTIAL, "Spans may be missing. " + each + "."));
      if (warnsOfStaleReplicas) {
        all.stream()
            .flatMap(each -> each.staleness.stream())
            .forEach(
                each -> warn(StoreWarning.Kind.PARTIAL, "Spans may be missing: " + each + "."));
      }
    }
  }

  /** Stops waiting for shards whose replicas have all failed their health check. */
  private <T> void abandonDownShards(
      Set<ShardRead<T>> pending, List<ClickHouseException> failures) {
    for (ShardRead<T> each : List.copyOf(pending)) {
      Optional<ClickHouseException> outage = each.outage();
      if (outage.isPresent()) {
        failures.add(outage.get());
        pending.remove(each);
        cancel(each);
      }
    }
  }

  private void cancel(ShardRead<?> read) {
    read.isCancelled = true;
    HttpCall exchange = read.exchange;
    if (exchange != null && !servers.threads().isShutdown()) {
      servers.threads().execute(exchange::abort);
    }
  }

  private record Chunk<T>(ShardRead<T> from, List<T> rows, boolean isLast) {}

  /**
   * The query on one shard. It fails over to the next replica unless rows were already delivered.
   */
  private static final class ShardRead<T> implements Runnable {
    private final List<ClickHouseServer> replicas;
    private final Function<ClickHouseServer, Query<T>> query;
    private final BlockingQueue<Chunk<T>> chunks;
    private List<T> rows = new ArrayList<>();
    private boolean hasDeliveredRows;
    private volatile HttpCall exchange;
    private volatile boolean isCancelled;
    private volatile Throwable thrown;
    private volatile Optional<String> staleness = Optional.empty();

    ShardRead(
        List<ClickHouseServer> replicas,
        Function<ClickHouseServer, Query<T>> query,
        BlockingQueue<Chunk<T>> chunks) {
      this.replicas = replicas;
      this.query = query;
      this.chunks = chunks;
    }

    /** Present if no replica is up. */
    Optional<ClickHouseException> outage() {
      return replicas.stream().anyMatch(ClickHouseServer::isUp)
          ? Optional.empty()
          : replicas.get(0).failure();
    }

    /** Returns ClickHouse's error, if any. Throws if the query failed in this process. */
    Optional<ClickHouseException> failure() {
      if (thrown == null || thrown instanceof ClickHouseException) {
        return Optional.ofNullable((ClickHouseException) thrown);
      }
      throw new IllegalStateException("the rows of ClickHouse cannot be read", thrown);
    }

    @Override
    public void run() {
      try {
        for (ClickHouseServer server : replicas) {
          thrown = server.failure().or(() -> read(server)).orElse(null);
          if (thrown == null || hasDeliveredRows || isCancelled) {
            break;
          }
        }
      } catch (RuntimeException | Error e) {
        thrown = e;
      } finally {
        exchange = null; // its connection may serve another request now
        deliver(true);
      }
    }

    private Optional<ClickHouseException> read(ClickHouseServer server) {
      Query<T> serverQuery = query.apply(server);
      exchange = server.query();
      staleness = server.replicaState().staleness();
      try {
        server.read(exchange, serverQuery.sql(), serverQuery.parser(), this::add);
        return Optional.empty();
      } catch (ClickHouseException e) {
        // A server also closes the connection of a client that reads too slowly.
        if (!isCancelled && !hasDeliveredRows) {
          server.report(e);
        }
        rows.clear();
        staleness = Optional.empty();
        return Optional.of(e);
      }
    }

    private boolean add(T row) {
      rows.add(row);
      return rows.size() < CHUNK_ROWS || deliver(false);
    }

    private boolean deliver(boolean isLast) {
      Chunk<T> chunk = new Chunk<>(this, rows, isLast);
      rows = new ArrayList<>();
      hasDeliveredRows = true;
      try {
        while (!isCancelled) {
          if (chunks.offer(chunk, IDLE_MILLIS, TimeUnit.MILLISECONDS)) {
            return true;
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return false;
    }
  }
}
