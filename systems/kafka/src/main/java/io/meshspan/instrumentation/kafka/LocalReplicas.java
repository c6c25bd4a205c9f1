package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The partitions that this broker has appended to. Bounds the spans of all of them together.
 * Thread-safe.
 */
final class Replicas {
  /** A probe is about two spans for each replica. */
  private static final int PROBES_A_SECOND = 16;

  /** Only bursts reach this, as when many partitions become active at once. */
  private static final int MAX_PROBES_A_ROUND = 14;

  private static final int SLOW_COMMITS_A_ROUND = 2;
  private static final int CACHED = 4096;
  private static final long ACTIVE_FOR = 120 * Reporter.SECOND;

  private final Reporter reporter;
  private final Map<Object, Replica> byPartition = new ConcurrentHashMap<>();
  private final Set<Replica> waiting = ConcurrentHashMap.newKeySet();
  private final AtomicInteger probes = new AtomicInteger();
  private final Slowest<Commit> slowCommits = new Slowest<>(SLOW_COMMITS_A_ROUND);
  private final Interval review = new Interval(2 * Reporter.SECOND);
  private volatile IdentityCache<Replica> recent = new IdentityCache<>(CACHED);
  private volatile long periodMillis = 1000;

  Replicas(Reporter reporter) {
    this.reporter = reporter;
    reporter.everyRound(this::report);
  }

  Replica of(Object partition) {
    Replica replica = recent.get(partition);
    return replica != null ? replica : findOrAdd(partition);
  }

  private Replica findOrAdd(Object partition) {
    IdentityCache<Replica> cache = recent; // read first, so that a removed replica is not cached
    Replica replica = byPartition.get(partition);
    if (replica == null || !replica.is(partition)) { // partitions of the same name are equal
      if (replica != null) {
        cache.remove(replica.partition());
      }
      replica =
          byPartition.compute(
              partition,
              (key, known) ->
                  known != null && known.is(partition) ? known : new Replica(this, partition));
    }
    cache.put(partition, replica);
    return replica;
  }

  void progressed(Object partition) {
    Replica cached = recent.get(partition);
    Replica replica = cached != null ? cached : byPartition.get(partition);
    if (replica != null) {
      replica.progressed();
    }
  }

  /** The replicas with a batch that may not be committed yet. */
  Set<Replica> waiting() {
    return waiting;
  }

  long countBelowMinimum() {
    return byPartition.values().stream().filter(Replica::isBelowMinimum).count();
  }

  /** The time between two probes of a partition. */
  long periodMillis() {
    return periodMillis;
  }

  /** A power of two, so that brokers with about as many replicas choose the same probes. */
  static long periodMillisFor(int activeReplicas) {
    int seconds = (activeReplicas + PROBES_A_SECOND - 1) / PROBES_A_SECOND;
    return 1000L * (seconds <= 1 ? 1 : Integer.highestOneBit(seconds - 1) * 2L);
  }

  boolean admitsProbe() {
    return probes.incrementAndGet() <= MAX_PROBES_A_ROUND;
  }

  void submit(Consumer<NodeSpans> report) {
    reporter.submit(report);
  }

  void offerSlow(Commit commit) {
    slowCommits.offer(commit, commit.duration());
  }

  private void report(NodeSpans spans) {
    probes.set(0);
    waiting.forEach(replica -> replica.review(spans.now()));
    slowCommits.drain().forEach(commit -> commit.record(spans));
    if (review.isDue(spans.now())) {
      if (byPartition.values().removeIf(each -> each.isIdleSince(spans.now() - ACTIVE_FOR))) {
        recent = new IdentityCache<>(CACHED);
      }
      periodMillis = periodMillisFor(byPartition.size());
    }
  }
}
