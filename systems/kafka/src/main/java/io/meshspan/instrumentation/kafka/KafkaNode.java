package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.server.ServerIdentity;
import io.meshspan.instrumentation.common.server.SpanReporter;
import java.util.Objects;
import java.util.OptionalInt;

/** The components that trace one broker, controller or combined node. */
record KafkaNode(
    SpanReporter reporter,
    KRaftQuorum quorum,
    MetadataObserver metadata,
    LocalReplicas replicas,
    SlowIo slowIo,
    KafkaConnections connections) {

  /** Starts to trace the node of a {@code KafkaRaftClient}. Call it on the Raft thread. */
  static KafkaNode start(Object raftClient) {
    OptionalInt id = (OptionalInt) KafkaAccessors.NODE_ID.get(raftClient);
    String clusterId = Objects.toString(KafkaAccessors.CLUSTER_ID.get(raftClient), "");
    ServerIdentity identity = new ServerIdentity("kafka", String.valueOf(id.orElse(-1)), clusterId);
    KafkaNode node = create(new SpanReporter(identity, System::nanoTime), raftClient);
    if (id.isPresent()) {
      node.reporter.start();
    } else {
      node.reporter.stop("it is a tool that reads the metadata log");
    }
    return node;
  }

  static KafkaNode create(SpanReporter reporter, Object raftClient) {
    long brokerId = Long.parseLong(reporter.identity().nodeId());
    KafkaConnections connections = new KafkaConnections(reporter);
    KRaftQuorum quorum = new KRaftQuorum(reporter, raftClient, connections);
    LocalReplicas replicas = new LocalReplicas(reporter);
    MetadataObserver metadata = new MetadataObserver(reporter, brokerId, quorum::hasLeader);
    reporter.everyRound(new BrokerStatus(brokerId, metadata, replicas)::report);
    return new KafkaNode(reporter, quorum, metadata, replicas, new SlowIo(reporter), connections);
  }

  /** Stops tracing if a second server appears, since hooks cannot tell their objects apart. */
  void polled(Object raftClient) {
    if (quorum.belongsTo(raftClient)) {
      quorum.polled();
    } else {
      reporter.stop("this JVM runs another Kafka server");
    }
  }
}
