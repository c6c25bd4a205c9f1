package io.meshspan.store.clickhouse;

import io.meshspan.store.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends a small request to every server that is up. A server that misses the deadline is not waited
 * for again until it has answered in time.
 */
final class Broadcast {
  /** How long the others may take after the first server has answered. */
  private static final long MAX_DELAY_NANOS = Duration.ofSeconds(2).toNanos();

  private final ServerPool servers;
  private final Set<ClickHouseServer> slow = ConcurrentHashMap.newKeySet();

  /** Either {@code value} or {@code failure} is null. */
  private record Reply<T>(ClickHouseServer server, T value, Throwable failure) {}

  Broadcast(ServerPool servers) {
    this.servers = servers;
  }

  /**
   * Returns the answers that came in time.
   *
   * @throws StoreUnavailableException if there is none
   */
  <T> Map<ClickHouseServer, T> send(Function<ClickHouseServer, T> request) {
    BlockingQueue<Reply<T>> replies = new LinkedBlockingQueue<>();
    Set<ClickHouseServer> pending = new HashSet<>();
    List<ClickHouseException> failures = new ArrayList<>();
    try {
      for (ClickHouseServer server : servers.all()) {
        server.failure().ifPresentOrElse(failures::add, () -> pending.add(server));
      }
      pending.forEach(each -> servers.threads().execute(() -> replies.add(call(each, request))));
      Map<ClickHouseServer, T> answers = await(replies, pending, failures);
      if (answers.isEmpty()) {
        throw new StoreUnavailableException(ServerPool.messages(failures));
      }
      return answers;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("the request was interrupted");
    } catch (RejectedExecutionException e) {
      throw new StoreUnavailableException("the store is closed");
    }
  }

  private <T> Reply<T> call(ClickHouseServer server, Function<ClickHouseServer, T> request) {
    long start = System.nanoTime();
    try {
      T value = request.apply(server);
      if (System.nanoTime() - start < MAX_DELAY_NANOS) {
        slow.remove(server);
      }
      return new Reply<>(server, value, null);
    } catch (ClickHouseException e) {
      server.report(e);
      return new Reply<>(server, null, e);
    } catch (RuntimeException | Error e) {
      return new Reply<>(server, null, e);
    }
  }

  private <T> Map<ClickHouseServer, T> await(
      BlockingQueue<Reply<T>> replies,
      Set<ClickHouseServer> pending,
      List<ClickHouseException> failures)
      throws InterruptedException {
    Map<ClickHouseServer, T> answers = new HashMap<>();
    long deadline = 0;
    while (answers.isEmpty() ? !pending.isEmpty() : !slow.containsAll(pending)) {
      Reply<T> reply =
          answers.isEmpty()
              ? replies.take()
              : replies.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (reply == null) {
        slow.addAll(pending);
        break;
      }
      pending.remove(reply.server());
      if (reply.failure() instanceof ClickHouseException failure) {
        failures.add(failure);
      } else if (reply.failure() != null) {
        throw new IllegalStateException("the answer of ClickHouse cannot be read", reply.failure());
      } else {
        deadline = answers.isEmpty() ? System.nanoTime() + MAX_DELAY_NANOS : deadline;
        answers.put(reply.server(), reply.value());
      }
    }
    return answers;
  }
}
