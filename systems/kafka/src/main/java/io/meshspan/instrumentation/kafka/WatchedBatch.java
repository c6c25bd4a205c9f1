package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import io.meshspan.instrumentation.common.server.Reporter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A batch at its leader that waits for its commit. Guarded by its {@link Replica}. */
final class WatchedBatch {
  /** A commit takes milliseconds. */
  private static final long SLOW = Reporter.SECOND / 4;

  private final Object partition;
  private final Batch batch;
  private final Trigger trigger;
  private final long leaderEpoch;
  private final long start;
  private final long appendedAt;
  private final Object inSyncAtStart;
  private final List<Object> lacking;
  private final Map<Long, Long> fetchedAt = new HashMap<>(4);
  private boolean isReported;

  /** Watches a batch that was appended just now. */
  WatchedBatch(PartitionName name, Object partition, Object info, Trigger trigger, long start) {
    this.appendedAt = System.nanoTime();
    this.partition = partition;
    this.batch =
        new Batch(
            name,
            Members.FIRST_APPENDED.getLong(info),
            Members.LAST_APPENDED.getLong(info),
            Members.APPENDED_TIMESTAMP.getLong(info));
    this.trigger = trigger;
    this.start = start;
    this.leaderEpoch = Members.LEADER_EPOCH.getLong(partition);
    this.inSyncAtStart = Members.IN_SYNC_IDS.get(partition);
    this.lacking = Members.elementsOf(Members.FOLLOWERS.get(partition));
  }

  /**
   * Watches an earlier batch. The times of its steps are unknown, so it has no spans, and only
   * shows a stall.
   */
  static WatchedBatch late(PartitionName name, Object partition, Object info, long start) {
    WatchedBatch late = new WatchedBatch(name, partition, info, Trigger.SLOW, start);
    late.isReported = true;
    return late;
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
    for (int i = lacking.size() - 1; i >= 0; i--) {
      if (Members.FOLLOWER_END.getLong(Members.FOLLOWER_STATE.get(lacking.get(i))) > lastOffset()) {
        fetchedAt.put(Members.FOLLOWER_ID.getLong(lacking.remove(i)), now);
      }
    }
  }

  /** The followers that lack the batch, and are in the in-sync set now. */
  List<Long> awaitedFollowers() {
    return lackingAmong(idsOf(Members.IN_SYNC_IDS.get(partition)));
  }

  /** True once, and only for a probe or a slow commit. */
  boolean takeReport(long end) {
    boolean isDue = !isReported && (trigger == Trigger.PROBE || end - start >= SLOW);
    isReported = true;
    return isDue;
  }

  Commit toCommit(WaitOutcome outcome, long end) {
    Set<Long> inSync = idsOf(inSyncAtStart);
    List<Commit.Fetch> fetches = new ArrayList<>();
    fetchedAt.forEach(
        (id, time) ->
            fetches.add(new Commit.Fetch(id, inSync.contains(id), WaitOutcome.COMPLETED, time)));
    WaitOutcome ofLacking = outcome == WaitOutcome.OVERDUE ? outcome : WaitOutcome.ABANDONED;
    lackingAmong(inSync).forEach(id -> fetches.add(new Commit.Fetch(id, true, ofLacking, end)));
    return new Commit(batch, leaderEpoch, trigger, outcome, start, appendedAt, end, fetches);
  }

  private List<Long> lackingAmong(Set<Long> ids) {
    return lacking.stream().map(Members.FOLLOWER_ID::getLong).filter(ids::contains).toList();
  }

  private static Set<Long> idsOf(Object scalaSet) {
    Set<Long> ids = new HashSet<>();
    Members.elementsOf(scalaSet).forEach(id -> ids.add(((Number) id).longValue()));
    return ids;
  }
}
