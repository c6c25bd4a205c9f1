package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.server.Interval;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The replicas with recent appends on this broker. Limits their total span rate. Thread-safe. */
final class LocalReplicas {
  /** The target rate for all replicas together. A probe creates about two spans per replica. */
  private static final int PROBES_PER_SECOND = 16;

  /** Only bursts reach this, as when many partitions become active at once. */
  private static final int MAX_PROBES_PER_ROUND = 14;

  private static final int MAX_SLOW_COMMITS_PER_ROUND = 2;
  private static final int CACHE_SIZE = 4096;
  private static final long IDLE_TIMEOUT = 120 * SpanReporter.SECOND;

  private final SpanReporter reporter;
  private final Map<Object, LocalReplica> byPartition = new ConcurrentHashMap<>();
  private final Set<LocalReplica> waiting = ConcurrentHashMap.newKeySet();
  private final AtomicInteger probes = new AtomicInteger();
  private final Slowest<BatchCommit> slowCommits = new Slowest<>(MAX_SLOW_COMMITS_PER_ROUND);
  private final Interval evictionInterval = new Interval(2 * SpanReporter.SECOND);
  private volatile IdentityCache<LocalReplica> recent = new IdentityCache<>(CACHE_SIZE);
  private volatile long periodMillis = 1000;

  /** Every replica has appended since then, so most rounds need not look for idle ones. */
  private long oldestAppend;

  LocalReplicas(SpanReporter reporter) {
    this.reporter = reporter;
    this.oldestAppend = reporter.nanoTime();
    reporter.everyRound(this::report);
  }

  LocalReplica of(Object partition) {
    LocalReplica replica = recent.get(partition);
    return replica != null ? replica : findOrAdd(partition);
  }

  private LocalReplica findOrAdd(Object partition) {
    IdentityCache<LocalReplica> cache =
        recent; // read first, so that a removed replica is not cached
    LocalReplica replica = byPartition.get(partition);
    if (replica == null || !replica.wraps(partition)) { // partitions of the same name are equal
      if (replica != null) {
        cache.remove(replica.partition());
      }
      replica =
          byPartition.compute(
              partition,
              (key, existing) ->
                  existing != null && existing.wraps(partition)
                      ? existing
                      : new LocalReplica(this, partition));
    }
    cache.put(partition, replica);
    return replica;
  }

  void progressed(Object partition) {
    LocalReplica cached = recent.get(partition);
    LocalReplica replica = cached != null ? cached : byPartition.get(partition);
    if (replica != null) {
      replica.progressed();
    }
  }

  /** The replicas with a batch that may not be committed yet. */
  Set<LocalReplica> waiting() {
    return waiting;
  }

  /** The time between two probes of one partition. */
  long periodMillis() {
    return periodMillis;
  }

  /** Returns a power of two of seconds, so that brokers with different periods share probes. */
  static long periodMillisFor(int activeReplicas) {
    int seconds = (activeReplicas + PROBES_PER_SECOND - 1) / PROBES_PER_SECOND;
    return 1000L * (seconds <= 1 ? 1 : Integer.highestOneBit(seconds - 1) * 2L);
  }

  long nanoTime() {
    return reporter.nanoTime();
  }

  boolean tryAcquireProbe() {
    return probes.incrementAndGet() <= MAX_PROBES_PER_ROUND;
  }

  void submit(Consumer<NodeSpans> report) {
    reporter.submit(report);
  }

  void offerSlow(BatchCommit commit) {
    slowCommits.offer(commit, commit.duration());
  }

  private void report(NodeSpans spans) {
    probes.set(0);
    waiting.forEach(replica -> replica.checkOverdue(spans.now()));
    slowCommits.drain().forEach(commit -> commit.record(spans));
    if (evictionInterval.isDue(spans.now())) {
      if (spans.now() - oldestAppend > IDLE_TIMEOUT) {
        evictIdle(spans.now());
      }
      periodMillis = periodMillisFor(byPartition.size());
    }
  }

  private void evictIdle(long now) {
    if (byPartition.values().removeIf(each -> each.isIdleSince(now - IDLE_TIMEOUT))) {
      recent = new IdentityCache<>(CACHE_SIZE);
    }
    long longestIdle = 0;
    for (LocalReplica each : byPartition.values()) {
      longestIdle = Math.max(longestIdle, now - each.appendedAt());
    }
    oldestAppend = now - longestIdle;
  }
}
