package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import io.meshspan.instrumentation.common.server.ProbeSchedule;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * This broker's replica of one partition. As leader it watches every probe, and up to four other
 * batches a second, until they are committed. Batches commit in order, so a delay of any batch also
 * delays a watched one. Thread-safe.
 */
final class LocalReplica {
  private static final long WATCH_INTERVAL = SpanReporter.SECOND / 4;
  private static final long OVERDUE = 5 * SpanReporter.SECOND;
  private static final int MAX_WATCHED = 4;

  private final LocalReplicas replicas;
  private final Object partition;
  private final PartitionName name;
  private final ProbeSchedule schedule;
  private final Deque<WatchedBatch> watched = new ArrayDeque<>(MAX_WATCHED);
  private volatile boolean isWatching;
  private volatile long appendedAt;
  private boolean isInWaitingSet;
  private long watchedAt;
  private Object unwatchedInfo;
  private long unwatchedStart;

  LocalReplica(LocalReplicas replicas, Object partition) {
    this.replicas = replicas;
    this.partition = partition;
    this.appendedAt = replicas.nanoTime();
    this.watchedAt = appendedAt - WATCH_INTERVAL;
    this.name =
        new PartitionName(
            (String) KafkaAccessors.TOPIC.get(partition),
            (int) KafkaAccessors.PARTITION_ID.getLong(partition));
    // Fibonacci hashing spreads the probes of consecutive partitions over the period.
    this.schedule =
        new ProbeSchedule(Integer.toUnsignedLong(name.toString().hashCode() * 0x9e3779b1));
  }

  boolean wraps(Object other) {
    return partition == other;
  }

  /** Kafka's {@code Partition}. */
  Object partition() {
    return partition;
  }

  PartitionName name() {
    return name;
  }

  long appendedAt() {
    return appendedAt;
  }

  boolean isIdleSince(long time) {
    return appendedAt - time < 0 && !isWatching;
  }

  /** {@code appendInfo} is null if the append threw. */
  synchronized void appendedAsLeader(Object appendInfo, long start) {
    appendedAt = start;
    if (appendInfo == null) {
      return;
    }
    long timestamp = KafkaAccessors.APPENDED_TIMESTAMP.getLong(appendInfo);
    boolean isProbe =
        schedule.take(timestamp, start, replicas.periodMillis())
            && watched.size() < MAX_WATCHED
            && replicas.tryAcquireProbe();
    if (isProbe || (!isWatching && start - watchedAt >= WATCH_INTERVAL)) {
      Trigger trigger = isProbe ? Trigger.PROBE : Trigger.SLOW;
      watch(new WatchedBatch(name, partition, appendInfo, trigger, start, replicas.nanoTime()));
    } else {
      unwatchedInfo = appendInfo;
      unwatchedStart = start;
    }
    if (!isInWaitingSet && mayBeUncommitted()) {
      isInWaitingSet = true;
      replicas.waiting().add(this);
    }
  }

  private boolean mayBeUncommitted() {
    return isWatching || unwatchedInfo != null;
  }

  private void watch(WatchedBatch batch) {
    unwatchedInfo = null;
    watchedAt = batch.start();
    watched.add(batch);
    isWatching = true;
    readProgress(); // followers may have been faster than this hook
  }

  void appendedAsFollower(Object records, Object optionalInfo, long start) {
    appendedAt = start;
    Object appendInfo = KafkaAccessors.valueOf(optionalInfo);
    // Most responses have no batch for most partitions.
    if (appendInfo == null
        || KafkaAccessors.LAST_APPENDED.getLong(appendInfo) < 0
        || !schedule.isDue(KafkaAccessors.APPENDED_TIMESTAMP.getLong(appendInfo), start)) {
      return;
    }
    long end = replicas.nanoTime();
    for (Object each : (Iterable<?>) KafkaAccessors.BATCHES.get(records)) {
      long timestamp = KafkaAccessors.TIMESTAMP.getLong(each);
      if (schedule.take(timestamp, start, replicas.periodMillis()) && replicas.tryAcquireProbe()) {
        PartitionBatch batch =
            new PartitionBatch(
                name,
                KafkaAccessors.FIRST_OFFSET.getLong(each),
                KafkaAccessors.LAST_OFFSET.getLong(each),
                timestamp);
        replicas.submit(spans -> batch.recordAtFollower(spans, start, end));
      }
    }
  }

  /** Called when a follower or the high watermark may have advanced. */
  void progressed() {
    if (isWatching) {
      readProgress();
    }
  }

  private synchronized void readProgress() {
    Object log = KafkaAccessors.valueOf(KafkaAccessors.LOCAL_LOG.get(partition));
    long watermark = log == null ? -1 : KafkaAccessors.WATERMARK.getLong(log);
    long epoch = KafkaAccessors.LEADER_EPOCH.getLong(partition);
    long now = replicas.nanoTime();
    for (Iterator<WatchedBatch> each = watched.iterator(); each.hasNext(); ) {
      WatchedBatch batch = each.next();
      batch.readFollowers(now);
      boolean isDeposed = log == null || (epoch != batch.leaderEpoch() && hasLost(batch, log));
      if (isDeposed || watermark > batch.lastOffset()) {
        each.remove();
        report(batch, isDeposed ? WaitOutcome.ABANDONED : WaitOutcome.COMPLETED, now);
      }
    }
    isWatching = !watched.isEmpty();
  }

  /** A replica that leads again may have truncated the batch while it followed. */
  private boolean hasLost(WatchedBatch batch, Object log) {
    return !KafkaAccessors.IS_LEADER.getBoolean(partition)
        || KafkaAccessors.LOG_END.getLong(log) <= batch.lastOffset();
  }

  private void report(WatchedBatch batch, WaitOutcome outcome, long end) {
    if (batch.claimReport(end)) {
      BatchCommit commit = batch.toCommit(outcome, end);
      if (commit.trigger() == Trigger.PROBE) {
        replicas.submit(commit::record);
      } else {
        replicas.offerSlow(commit);
      }
    }
  }

  /** Called in every round while a batch may be uncommitted, since a stall calls no hook. */
  synchronized void checkOverdue(long now) {
    if (isWatching) {
      readProgress();
    }
    for (WatchedBatch batch : watched) {
      if (now - batch.start() > OVERDUE) {
        report(batch, WaitOutcome.OVERDUE, now);
      }
    }
    // Blocked producers send nothing more, so an unwatched last batch may be the only stalled one.
    if (!isWatching && unwatchedInfo != null && now - unwatchedStart >= WATCH_INTERVAL) {
      watch(WatchedBatch.withoutSpans(name, partition, unwatchedInfo, unwatchedStart));
    }
    if (!mayBeUncommitted()) {
      isInWaitingSet = false;
      replicas.waiting().remove(this);
    }
  }

  /**
   * The wait of the oldest uncommitted batch.
   *
   * @param followers the in-sync followers that lack it
   */
  record Wait(long nanos, List<Long> followers) {}

  synchronized Optional<Wait> waitLongerThan(long nanos, long now) {
    WatchedBatch oldest = watched.peek();
    return oldest == null || now - oldest.start() < nanos
        ? Optional.empty()
        : Optional.of(new Wait(now - oldest.start(), oldest.awaitedFollowers()));
  }
}
