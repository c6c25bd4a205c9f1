package io.meshspan.watcher.kafka;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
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
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Makes one admin call at a time, and waits for all of its answers. A bad answer loses only its own
 * fact. An interrupt ends the wait with a {@link CancellationException}.
 */
final class Requests {
  /**
   * Groups or partitions in one call. The admin client's work grows with the square of their
   * number.
   */
  static final int BATCH = 200;

  final Gaps gaps;
  private final Pace pace;
  private final LongSupplier clock;
  private final Set<Fact> skipped;
  private Throwable lastFailure;

  Requests(Gaps gaps, Pace pace, LongSupplier clock, Set<Fact> skipped) {
    this.skipped = skipped;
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
    List<K> asked = keys.stream().filter(key -> !skips(fact) && gaps.mayAsk(fact, key)).toList();
    Map<K, V> answers = new LinkedHashMap<>();
    Map<K, Throwable> failures = new LinkedHashMap<>();
    Deque<List<K>> pending = new ArrayDeque<>(asked.isEmpty() ? List.of() : List.of(asked));
    long deadline = clock.getAsLong() + pace.timeout();
    while (!pending.isEmpty()) {
      List<K> batch = pending.pop();
      Map<K, Throwable> failed = send(fact, batch, call, answers);
      List<K> suspects =
          failed.keySet().stream().filter(key -> FailedRead.isMalformed(failed.get(key))).toList();
      if (suspects.size() > 1) {
        // One malformed entry fails all that the same broker answers for. Halving finds it.
        batches(suspects, (suspects.size() + 1) / 2).forEach(pending::push);
        suspects.forEach(failed::remove);
      }
      failures.putAll(failed);
      if (clock.getAsLong() - deadline > 0) {
        Throwable timeout = new TimeoutException();
        pending.forEach(rest -> rest.forEach(key -> failures.put(key, timeout)));
        pending.clear();
      }
    }
    answers.keySet().forEach(key -> gaps.succeeded(fact, key));
    failures.forEach((key, cause) -> gaps.failed(fact, key, cause, answers.isEmpty()));
    return answers;
  }

  /** Adds the answers of one call, and returns its failures. */
  private <K, V> Map<K, Throwable> send(
      Fact fact,
      List<K> batch,
      Function<List<K>, Function<K, KafkaFuture<V>>> call,
      Map<K, V> answers) {
    long start = clock.getAsLong();
    Function<K, KafkaFuture<V>> results = call.apply(batch);
    Map<K, Throwable> failures = new LinkedHashMap<>();
    for (K key : batch) {
      try {
        answers.put(key, results.apply(key).get());
      } catch (ExecutionException e) {
        lastFailure = e.getCause();
        if (lastFailure instanceof GroupIdNotFoundException) {
          gaps.succeeded(fact, key); // there is nothing to read
        } else {
          failures.put(key, lastFailure);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CancellationException();
      }
    }
    long duration = clock.getAsLong() - start;
    // A list of groups succeeds without a broker that has timed out.
    if (duration >= pace.timeout() / 10 * 9 && !fact.readsStorage()) {
      pace.timedOut();
    } else if (failures.isEmpty() && fact != Fact.RECORD_AGES) {
      pace.answered(duration);
    }
    return failures;
  }

  boolean skips(Fact fact) {
    return skipped.contains(fact);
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
