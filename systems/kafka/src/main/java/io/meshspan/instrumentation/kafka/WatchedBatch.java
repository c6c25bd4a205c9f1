package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A batch that the leader has appended, and watches until it is committed. Guarded by its {@link
 * LocalReplica}.
 */
final class WatchedBatch {
  /** A healthy commit takes milliseconds. */
  private static final long SLOW_THRESHOLD = SpanReporter.SECOND / 4;

  private final Object partition;
  private final PartitionBatch batch;
  private final Trigger trigger;
  private final long start;
  private final long appendedAt;
  private final Object inSyncAtStart; // immutable, so it is read only for a span
  private final List<Object> pending; // Kafka's replicas of the followers that lack the batch
  private final Map<Long, Long> fetchedAt = new HashMap<>(4);
  private long leaderEpoch;
  private boolean isReported;

  WatchedBatch(
      PartitionName name,
      Object partition,
      Object appendInfo,
      Trigger trigger,
      long start,
      long appendedAt) {
    this.appendedAt = appendedAt;
    this.partition = partition;
    this.batch =
        new PartitionBatch(
            name,
            KafkaAccessors.FIRST_APPENDED.getLong(appendInfo),
            KafkaAccessors.LAST_APPENDED.getLong(appendInfo),
            KafkaAccessors.APPENDED_TIMESTAMP.getLong(appendInfo));
    this.trigger = trigger;
    this.start = start;
    this.leaderEpoch = KafkaAccessors.LEADER_EPOCH.getLong(partition);
    this.inSyncAtStart = KafkaAccessors.IN_SYNC_STATE.get(partition);
    this.pending = KafkaAccessors.elementsOf(KafkaAccessors.FOLLOWERS.get(partition));
  }

  /**
   * Watches a batch that was appended earlier. Its epoch and the times of its append and fetches
   * are unknown, so it creates no spans and only detects a stall.
   */
  static WatchedBatch withoutSpans(
      PartitionName name, Object partition, Object appendInfo, long start) {
    WatchedBatch batch = new WatchedBatch(name, partition, appendInfo, Trigger.SLOW, start, start);
    batch.isReported = true;
    batch.leaderEpoch = -1;
    return batch;
  }

  long start() {
    return start;
  }

  long lastOffset() {
    return batch.lastOffset();
  }

  long leaderEpoch() {
    return leaderEpoch;
  }

  void readFollowers(long now) {
    for (int i = pending.size() - 1; i >= 0; i--) {
      if (KafkaAccessors.FOLLOWER_END.getLong(KafkaAccessors.FOLLOWER_STATE.get(pending.get(i)))
          > lastOffset()) {
        fetchedAt.put(KafkaAccessors.FOLLOWER_ID.getLong(pending.remove(i)), now);
      }
    }
  }

  /** The followers that lack the batch, and are in the in-sync set now. */
  List<Long> awaitedFollowers() {
    return pendingAmong(idsOf(KafkaAccessors.IN_SYNC_STATE.get(partition)));
  }

  /** Returns true at most once, and only for a probe or a slow commit. */
  boolean claimReport(long end) {
    boolean isDue = !isReported && (trigger == Trigger.PROBE || end - start >= SLOW_THRESHOLD);
    isReported = true;
    return isDue;
  }

  BatchCommit toCommit(WaitOutcome outcome, long end) {
    Set<Long> inSync = idsOf(inSyncAtStart);
    List<BatchCommit.Fetch> fetches = new ArrayList<>();
    fetchedAt.forEach(
        (id, time) ->
            fetches.add(
                new BatchCommit.Fetch(id, inSync.contains(id), WaitOutcome.COMPLETED, time)));
    WaitOutcome pendingOutcome = outcome == WaitOutcome.OVERDUE ? outcome : WaitOutcome.ABANDONED;
    pendingAmong(inSync)
        .forEach(id -> fetches.add(new BatchCommit.Fetch(id, true, pendingOutcome, end)));
    return new BatchCommit(batch, leaderEpoch, trigger, outcome, start, appendedAt, end, fetches);
  }

  private List<Long> pendingAmong(Set<Long> ids) {
    List<Long> found = new ArrayList<>();
    for (Object follower : pending) {
      found.add(KafkaAccessors.FOLLOWER_ID.getLong(follower));
    }
    found.retainAll(ids);
    return found;
  }

  private static Set<Long> idsOf(Object inSyncState) {
    Set<Long> ids = new HashSet<>();
    for (Object id : KafkaAccessors.elementsOf(KafkaAccessors.IN_SYNC_IDS.get(inSyncState))) {
      ids.add(((Number) id).longValue());
    }
    return ids;
  }
}
