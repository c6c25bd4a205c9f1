package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Makes one admin call at a time, and waits for all of its answers. A call that fails loses only
 * its own fact. An interrupt ends the wait with a {@link CancellationException}.
 */
final class Requests {
  /**
   * Groups or partitions in one call. The admin client's work grows with the square of their
   * number.
   */
  static final int BATCH = 200;

  /** A broker logs each refusal, so a refused call is not repeated at once. */
  private static final long RETRY_REFUSED = 60 * SECOND;

  final Gaps gaps;
  private final Pace pace;
  private final LongSupplier clock;
  private final Map<List<?>, Long> refusedAt = new HashMap<>();
  private Throwable lastFailure;

  Requests(Gaps gaps, Pace pace, LongSupplier clock) {
    this.gaps = gaps;
    this.pace = pace;
    this.clock = clock;
  }

  <T extends AbstractOptions<T>> T timed(T options) {
    return options.timeoutMs((int) TimeUnit.NANOSECONDS.toMillis(pace.timeout()));
  }

  <V> Optional<V> one(Fact fact, Supplier<KafkaFuture<V>> call) {
    return Optional.ofNullable(
        this.<Fact, V>each(fact, Set.of(fact), all -> any -> call.get()).get(fact));
  }

  /**
   * Returns the answers that came.
   *
   * @param call sends one batch for some keys, and gives the result for each
   */
  <K, V> Map<K, V> each(
      Fact fact, Collection<K> keys, Function<List<K>, Function<K, KafkaFuture<V>>> call) {
    long start = clock.getAsLong();
    refusedAt.values().removeIf(at -> start - at > RETRY_REFUSED);
    List<K> asked =
        keys.stream()
            .filter(key -> refusedAt.isEmpty() || !refusedAt.containsKey(List.of(fact, key)))
            .toList();
    Map<K, V> answers = new LinkedHashMap<>();
    if (asked.isEmpty()) {
      return answers;
    }
    Function<K, KafkaFuture<V>> results = call.apply(asked);
    Throwable failure = null;
    for (K key : asked) {
      try {
        answers.put(key, results.apply(key).get());
      } catch (ExecutionException e) {
        failure = e.getCause();
        if (failure instanceof AuthorizationException
            || failure instanceof UnsupportedVersionException) {
          refusedAt.put(List.of(fact, key), start);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CancellationException();
      }
    }
    finish(fact, failure, answers.isEmpty(), clock.getAsLong() - start);
    return answers;
  }

  private void finish(Fact fact, Throwable failure, boolean isEmpty, long duration) {
    // A list of groups succeeds without a broker that has timed out.
    if (duration >= pace.timeout() / 10 * 9) {
      pace.timedOut();
    } else if (failure == null) {
      pace.answered(duration);
    }
    if (failure == null) {
      gaps.succeeded(fact);
    } else {
      lastFailure = failure;
      gaps.failed(fact, failure, isEmpty);
    }
  }

  /** Null until a call has failed. */
  Throwable lastFailure() {
    return lastFailure;
  }

  /** Splits a list into parts of at most this size. */
  static <T> List<List<T>> batches(List<T> all, int size) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
        .toList();
  }
}
