package io.meshspan.watcher.kafka;

import io.meshspan.api.Meshspan;
import io.meshspan.api.consumergroup.ConsumerGroupSpans;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.mesh.MeshSpans;
import io.meshspan.api.replication.ReplicationSpans;
import io.meshspan.instrumentation.common.server.NodeSpans;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.time.Instant;

/** Creates spans without a duration, each about one broker, all at the same time. */
record BrokerSpans(Meshspan meshspan, String clusterId, long now, Instant wallClock) {
  static final String SYSTEM = "kafka";

  static String nameOf(int broker) {
    return SYSTEM + "-" + broker;
  }

  NodeSpans of(int broker) {
    return new NodeSpans(
        new ServerIdentity(SYSTEM, Integer.toString(broker), clusterId), meshspan, now, wallClock);
  }

  MeshSpans mesh() {
    return meshspan.mesh().root().detached().startedAt(wallClock);
  }

  ReplicationSpans replication() {
    return meshspan.replication().root().detached().startedAt(wallClock);
  }

  ConsumerGroupSpans consumerGroup() {
    return meshspan.consumerGroup().root().detached().startedAt(wallClock);
  }

  void end(int broker, TypedSpan<?> span) {
    span.nodeId(nameOf(broker)).closeAt(wallClock);
  }
}
