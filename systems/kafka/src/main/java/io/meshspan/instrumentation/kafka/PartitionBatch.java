package io.meshspan.instrumentation.kafka;

import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.replication.AppendSpan;
import io.meshspan.api.replication.ReplicaRole;
import io.meshspan.api.replication.ReplicationSpans;
import io.meshspan.instrumentation.common.server.NodeSpans;

/** A record batch, with the values that are the same on every replica. */
record PartitionBatch(
    PartitionName partition, long firstOffset, long lastOffset, long timestampMillis) {
  /** The timestamp distinguishes the batch from one of a deleted topic with the same name. */
  SpanAlias fetchAlias(NodeSpans spans, String followerId) {
    return spans.aliasOf(partition + "/" + firstOffset + "/" + timestampMillis, followerId);
  }

  AppendSpan appendSpan(ReplicationSpans spans, ReplicaRole role) {
    return spans
        .append(partition.topic(), partition.id(), role)
        .firstOffset(firstOffset)
        .lastOffset(lastOffset);
  }

  void recordAtFollower(NodeSpans spans, long start, long end) {
    SpanAlias fetch = fetchAlias(spans, spans.identity().nodeId());
    spans.end(
        appendSpan(spans.replication(start).linkedTo(fetch.reference()), ReplicaRole.FOLLOWER),
        end);
  }
}
