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

/** Asks one server of each shard at once, and says which shards are missing from the answer. */
final class Shards {
  private static final int CHUNK_ROWS = 512;
  private static final long IDLE_MILLIS = 50;

  private final Servers servers;
  private final Consumer<StoreWarning> warnings;

  /** A query for one server; its parser runs on another thread. */
  record Query<T>(Sql sql, RowReader.Parser<T> parser) {}

  Shards(Servers servers, Consumer<StoreWarning> warnings) {
    this.servers = servers;
    this.warnings = warnings;
  }

  Servers servers() {
    return servers;
  }

  void warn(StoreWarning.Kind kind, String message) {
    warnings.accept(new StoreWarning(kind, message));
  }

  /** The rows of all shards, in any order. */
  <T> List<T> list(Sql sql, RowReader.Parser<T> parser) {
    return list(any -> new Query<>(sql, parser));
  }

  <T> List<T> list(Function<Server, Query<T>> query) {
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
   * @return whether the consumer and {@code onIdle} let it finish
   * @throws StoreUnavailableException if no shard answers
   */
  <T> boolean read(
      Function<Server, Query<T>> query, Function<T, Next> consumer, Supplier<Next> onIdle) {
    BlockingQueue<Chunk<T>> chunks = new ArrayBlockingQueue<>(8);
    List<Reading<T>> all =
        servers.shards().stream().map(replicas -> new Reading<>(replicas, query, chunks)).toList();
    Set<Reading<T>> pending = new HashSet<>(all);
    List<ClickHouseException> failures = new ArrayList<>();
    try {
      all.forEach(servers.threads()::execute);
      while (!pending.isEmpty()) {
        Chunk<T> chunk = chunks.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS);
        if (onIdle.get() == Next.STOP) {
          return false;
        } else if (chunk == null) {
          abandonFrozen(pending, failures);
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
        throw new StoreUnavailableException(Servers.messages(failures));
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the query was interrupted");
    } catch (RejectedExecutionException e) {
      throw new StoreUnavailableException("the store is closed");
    } finally {
      pending.forEach(this::cancel);
      // A consumer that stops early must learn of a shard that is known to be away, too.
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
    }
  }

  /** Does not wait for a server that has failed its health check in the meantime. */
  private <T> void abandonFrozen(Set<Reading<T>> pending, List<ClickHouseException> failures) {
    for (Reading<T> each : List.copyOf(pending)) {
      Optional<ClickHouseException> outage = each.outage();
      if (outage.isPresent()) {
        failures.add(outage.get());
        pending.remove(each);
        cancel(each);
      }
    }
  }

  private void cancel(Reading<?> reading) {
    reading.isCancelled = true;
    Exchange exchange = reading.exchange;
    if (exchange != null && !servers.threads().isShutdown()) {
      servers.threads().execute(exchange::abort);
    }
  }

  private record Chunk<T>(Reading<T> from, List<T> rows, boolean isLast) {}

  /** The query of one shard. It tries the next replica as long as no row was passed on. */
  private static final class Reading<T> implements Runnable {
    private final List<Server> replicas;
    private final Function<Server, Query<T>> query;
    private final BlockingQueue<Chunk<T>> chunks;
    private List<T> rows = new ArrayList<>();
    private boolean hasPassedRows;
    private volatile Exchange exchange;
    private volatile boolean isCancelled;
    private volatile Throwable thrown;

    Reading(
        List<Server> replicas, Function<Server, Query<T>> query, BlockingQueue<Chunk<T>> chunks) {
      this.replicas = replicas;
      this.query = query;
      this.chunks = chunks;
    }

    /** Present if no replica is up. */
    Optional<ClickHouseException> outage() {
      return replicas.stream().anyMatch(Server::isUp)
          ? Optional.empty()
          : replicas.get(0).failure();
    }

    /** Throws what was not ClickHouse's fault. */
    Optional<ClickHouseException> failure() {
      if (thrown == null || thrown instanceof ClickHouseException) {
        return Optional.ofNullable((ClickHouseException) thrown);
      }
      throw new IllegalStateException("the rows of ClickHouse cannot be read", thrown);
    }

    @Override
    public void run() {
      try {
        for (Server server : replicas) {
          thrown = server.failure().or(() -> read(server)).orElse(null);
          if (thrown == null || hasPassedRows || isCancelled) {
            break;
          }
        }
      } catch (RuntimeException | Error e) {
        thrown = e;
      } finally {
        exchange = null; // its connection may serve another request now
        pass(true);
      }
    }

    private Optional<ClickHouseException> read(Server server) {
      Query<T> own = query.apply(server);
      exchange = server.query();
      try {
        server.read(exchange, own.sql(), own.parser(), this::add);
        return Optional.empty();
      } catch (ClickHouseException e) {
        // A server also closes the connection of a client that reads too slowly.
        if (!isCancelled && !hasPassedRows) {
          server.report(e);
        }
        rows.clear();
        return Optional.of(e);
      }
    }

    private boolean add(T row) {
      rows.add(row);
      return rows.size() < CHUNK_ROWS || pass(false);
    }

    private boolean pass(boolean isLast) {
      Chunk<T> chunk = new Chunk<>(this, rows, isLast);
      rows = new ArrayList<>();
      hasPassedRows = true;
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
