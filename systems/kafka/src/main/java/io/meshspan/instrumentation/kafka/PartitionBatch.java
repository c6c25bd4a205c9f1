package io.meshspan.instrumentation.kafka;

import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.replication.AppendSpan;
import io.meshspan.api.replication.ReplicaRole;
import io.meshspan.api.replication.ReplicationSpans;
import io.meshspan.instrumentation.common.server.NodeSpans;

/** A batch of records, as every replica sees it. */
record Batch(PartitionName partition, long firstOffset, long lastOffset, long timestampMillis) {
  /** The timestamp tells the batch from one of a deleted topic of the same name. */
  SpanAlias aliasOfCopy(NodeSpans spans, long followerId) {
    return spans.aliasOf(partition + "/" + firstOffset + "/" + timestampMillis, followerId);
  }

  AppendSpan append(ReplicationSpans spans, ReplicaRole role) {
    return spans
        .append(partition.topic(), partition.id(), role)
        .firstOffset(firstOffset)
        .lastOffset(lastOffset);
  }

  void recordAtFollower(NodeSpans spans, long start, long end) {
    SpanAlias fetch = aliasOfCopy(spans, spans.identity().nodeId());
    spans.end(
        append(spans.replication(start).linkedTo(fetch.reference()), ReplicaRole.FOLLOWER), end);
  }
}
