package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.server.PeerLinks;
import io.meshspan.instrumentation.common.server.Reporter;
import io.meshspan.instrumentation.common.server.ServerIdentity;
import java.util.Objects;
import java.util.OptionalInt;

/** The parts that trace one broker, controller, or both. */
record KafkaNode(
    Reporter reporter,
    Quorum quorum,
    Metadata metadata,
    Replicas replicas,
    SlowIo slowIo,
    Connections connections) {

  /** Starts to trace the node of a quorum's client, on the quorum's thread. */
  static KafkaNode start(Object raftClient) {
    OptionalInt id = (OptionalInt) Members.NODE_ID.get(raftClient);
    String clusterId = Objects.toString(Members.CLUSTER_ID.get(raftClient), "");
    Reporter reporter = new Reporter(new ServerIdentity("kafka", id.orElse(-1), clusterId));
    Connections connections = new Connections(new PeerLinks(reporter));
    Quorum quorum = new Quorum(reporter, raftClient, connections);
    Replicas replicas = new Replicas(reporter);
    Metadata metadata = new Metadata(reporter, quorum::hasLeader);
    reporter.everyRound(new BrokerStatus(metadata, replicas)::report);
    if (id.isPresent()) {
      reporter.start();
    } else {
      reporter.stop("it is a tool that reads the metadata log");
    }
    return new KafkaNode(reporter, quorum, metadata, replicas, new SlowIo(reporter), connections);
  }

  /** Hooks cannot tell whose objects they see, so spans of two servers would be mixed up. */
  void polled(Object raftClient) {
    if (quorum.belongsTo(raftClient)) {
      quorum.polled();
    } else {
      reporter.stop("this JVM runs another Kafka server");
    }
  }
}
