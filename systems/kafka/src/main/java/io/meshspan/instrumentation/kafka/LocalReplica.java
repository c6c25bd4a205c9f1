package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import io.meshspan.instrumentation.common.server.ProbeSchedule;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * This broker's copy of one partition. As leader it watches the probes, and four other batches a
 * second, until they are committed. Commits keep their order, so a delay of any batch shows in a
 * watched one. Thread-safe.
 */
final class Replica {
  private static final long WATCH_EVERY = Reporter.SECOND / 4;
  private static final long OVERDUE = 5 * Reporter.SECOND;
  private static final int MAX_WATCHED = 4;

  private final Replicas all;
  private final Object partition;
  private final PartitionName name;
  private final ProbeSchedule schedule;
  private final Deque<WatchedBatch> watched = new ArrayDeque<>(MAX_WATCHED);
  private volatile boolean isWatching;
  private volatile long appendedAt = System.nanoTime();
  private boolean isListed;
  private long watchedAt = appendedAt - WATCH_EVERY;
  private Object unwatchedInfo;
  private long unwatchedStart;

  Replica(Replicas all, Object partition) {
    this.all = all;
    this.partition = partition;
    this.name =
        new PartitionName(
            (String) Members.TOPIC.get(partition), (int) Members.PARTITION_ID.getLong(partition));
    // The factor spreads consecutive partitions over any period.
    this.schedule =
        new ProbeSchedule(Integer.toUnsignedLong(name.toString().hashCode() * 0x9e3779b1));
  }

  boolean is(Object other) {
    return partition == other;
  }

  /** Kafka's object. */
  Object partition() {
    return partition;
  }

  PartitionName name() {
    return name;
  }

  boolean isIdleSince(long time) {
    return appendedAt - time < 0 && !isWatching;
  }

  boolean isBelowMinimum() {
    return Members.IS_BELOW_MINIMUM.getBoolean(partition);
  }

  /** The information is null if Kafka refused the batch. */
  synchronized void appendedAsLeader(Object info, long start) {
    appendedAt = start;
    if (info == null) {
      return;
    }
    long timestamp = Members.APPENDED_TIMESTAMP.getLong(info);
    boolean isProbe =
        schedule.take(timestamp, start, all.periodMillis())
            && watched.size() < MAX_WATCHED
            && all.admitsProbe();
    if (isProbe || (!isWatching && start - watchedAt >= WATCH_EVERY)) {
      watch(new WatchedBatch(name, partition, info, isProbe ? Trigger.PROBE : Trigger.SLOW, start));
    } else {
      unwatchedInfo = info;
      unwatchedStart = start;
    }
    if (!isListed) {
      isListed = true;
      all.waiting().add(this);
    }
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
    Object info = Members.valueOf(optionalInfo);
    // Most responses have no batch for most partitions.
    if (info == null
        || Members.LAST_APPENDED.getLong(info) < 0
        || !schedule.isDue(Members.APPENDED_TIMESTAMP.getLong(info), start)) {
      return;
    }
    long end = System.nanoTime();
    for (Object each : (Iterable<?>) Members.BATCHES.get(records)) {
      long timestamp = Members.TIMESTAMP.getLong(each);
      if (schedule.take(timestamp, start, all.periodMillis()) && all.admitsProbe()) {
        Batch batch =
            new Batch(
                name,
                Members.FIRST_OFFSET.getLong(each),
                Members.LAST_OFFSET.getLong(each),
                timestamp);
        all.submit(spans -> batch.recordAtFollower(spans, start, end));
      }
    }
  }

  /** A follower or the high watermark may have moved. */
  void progressed() {
    if (isWatching) {
      readProgress();
    }
  }

  private synchronized void readProgress() {
    Object log = Members.valueOf(Members.LOCAL_LOG.get(partition));
    long watermark = log == null ? -1 : Members.WATERMARK.getLong(log);
    long epoch = Members.LEADER_EPOCH.getLong(partition);
    long now = System.nanoTime();
    for (Iterator<WatchedBatch> each = watched.iterator(); each.hasNext(); ) {
      WatchedBatch batch = each.next();
      batch.readFollowers(now);
      boolean isDeposed =
          log == null || (epoch != batch.leaderEpoch() && !Members.IS_LEADER.getBoolean(partition));
      if (isDeposed || watermark > batch.lastOffset()) {
        each.remove();
        report(batch, isDeposed ? WaitOutcome.ABANDONED : WaitOutcome.COMPLETED, now);
      }
    }
    isWatching = !watched.isEmpty();
  }

  private void report(WatchedBatch batch, WaitOutcome outcome, long end) {
    if (batch.takeReport(end)) {
      Commit commit = batch.toCommit(outcome, end);
      if (commit.trigger() == Trigger.PROBE) {
        all.submit(commit::record);
      } else {
        all.offerSlow(commit);
      }
    }
  }

  /** Called by the reporter, since a stalled partition calls no hook. */
  synchronized void review(long now) {
    if (isWatching) {
      readProgress();
    }
    for (WatchedBatch batch : watched) {
      if (now - batch.start() > OVERDUE) {
        report(batch, WaitOutcome.OVERDUE, now);
      }
    }
    // Producers that wait send nothing, so the last batch may be the only one that is stuck.
    if (!isWatching && unwatchedInfo != null && now - unwatchedStart >= WATCH_EVERY) {
      watch(WatchedBatch.late(name, partition, unwatchedInfo, unwatchedStart));
    }
    if (!isWatching && unwatchedInfo == null) {
      isListed = false;
      all.waiting().remove(this);
    }
  }

  /**
   * The oldest batch that is not committed.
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
