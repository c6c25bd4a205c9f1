package io.meshspan.instrumentation.kafka;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.api.replication.CommitSpan;
import io.meshspan.api.replication.FetchSpan;
import io.meshspan.api.replication.ReplicaRole;
import io.meshspan.api.replication.Trigger;
import io.meshspan.api.replication.WaitOutcome;
import io.meshspan.instrumentation.common.server.NodeSpans;
import java.util.List;

/** The result of a batch's wait for its in-sync set. Times are by the reporter's clock. */
record BatchCommit(
    PartitionBatch batch,
    long leaderEpoch,
    Trigger trigger,
    WaitOutcome outcome,
    long start,
    long appendedAt,
    long end,
    List<Fetch> fetches) {

  /** One follower's fetch of the batch. */
  record Fetch(long followerId, boolean isInSync, WaitOutcome outcome, long end) {}

  long duration() {
    return end - start;
  }

  void record(NodeSpans spans) {
    PartitionName name = batch.partition();
    CommitSpan commit = spans.replication(start).commit(name.topic(), name.id());
    commit.firstOffset(batch.firstOffset()).lastOffset(batch.lastOffset()).leaderEpoch(leaderEpoch);
    commit.trigger(trigger).outcome(outcome);
    TraceContext parent = commit.trace();
    spans.end(
        batch.appendSpan(spans.replication(start).continuing(parent), ReplicaRole.LEADER),
        appendedAt);
    for (Fetch fetch : fetches) {
      FetchSpan span =
          spans
              .replication(appendedAt)
              .continuing(parent)
              .linkedTo(batch.fetchAlias(spans, Long.toString(fetch.followerId())).declaration())
              .fetch(name.topic(), name.id(), spans.identity().nameOf(fetch.followerId()));
      span.followerInSync(fetch.isInSync()).lastOffset(batch.lastOffset()).outcome(fetch.outcome());
      spans.end(span, fetch.end());
    }
    spans.end(outcome == WaitOutcome.OVERDUE ? commit.failed("not committed in 5 s") : commit, end);
  }
}
