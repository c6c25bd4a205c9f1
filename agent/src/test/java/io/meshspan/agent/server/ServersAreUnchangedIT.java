package io.meshspan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ReceivedSpan;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One workload runs four times in one cluster: without an agent, then led by a node with the agent,
 * with an agent whose hooks all throw, and with the extension. Node 1 never has an agent.
 */
@Tag("soak")
class ServersAreUnchangedIT {
  private static final List<String> VALUES =
      IntStream.range(0, 20).mapToObj(i -> "value-" + i).toList();

  @TempDir private Path directory;

  @Test
  void kafkaStoresTheSameAndBothAgentsSendTheSame() throws Exception {
    try (Cluster cluster =
        new KafkaCluster(ServerJars.newest(ServerJars.KAFKA), directory, Cluster.VOTERS)) {
      compareRuns(
          cluster,
          List.of("replication.commit", "replication.append", "replication.fetch"),
          List.of("onPoll", "onTransition", "onLeaderAppend", "onProgress", "onSegmentWrite"));
    }
  }

  @Test
  void zooKeeperStoresTheSameAndBothAgentsSendTheSame() throws Exception {
    try (Cluster cluster =
        new ZooKeeperCluster(ServerJars.newest(ServerJars.ZOOKEEPER), directory)) {
      compareRuns(
          cluster,
          List.of("raft.commit", "raft.log_replicate", "raft.catch_up", "raft.leader_election"),
          List.of("onZabState", "onLeaderPacket", "onProposing", "onCommitted", "onFlushed"));
    }
  }

  /**
   * Runs the workloads, and compares what they store and send.
   *
   * @param leaderSpans spans that the workload's leader is sure to send
   * @param leaderHooks hooks that are sure to run there
   */
  private void compareRuns(Cluster cluster, List<String> leaderSpans, List<String> leaderHooks)
      throws Exception {
    cluster.start(UnaryOperator.identity(), List.of(1, 2));
    cluster.write("plain", 2, VALUES);
    cluster.eventually(() -> assertThat(cluster.stored(1, "plain")).hasSameSizeAs(VALUES));

    Instant withAgent = runLedBy(cluster, 3, cluster.agent(), "agent");
    cluster.eventually(() -> attributesOf(cluster, leaderSpans, withAgent));
    assertThat(cluster.testBed.spans())
        .extracting(ReceivedSpans::nodeOf)
        .containsOnly(cluster.nameOf(3));

    Path broken = BrokenAgent.write(Agents.STANDALONE, directory.resolve("broken.jar"));
    runLedBy(cluster, 2, cluster.agent(broken), "broken");
    cluster.eventually(() -> assertThat(cluster.logOf(2)).contains(leaderHooks));
    Set<String> expected = attributesOf(cluster, leaderSpans, withAgent);

    Instant withExtension = runLedBy(cluster, 3, cluster.extension(), "extension");
    cluster.eventually(
        () -> assertThat(attributesOf(cluster, leaderSpans, withExtension)).isEqualTo(expected));
  }

  /** Replaces one of the nodes 2 and 3 by the other, and returns when that began. */
  private static Instant runLedBy(
      Cluster cluster, int id, UnaryOperator<Application> tracing, String name) throws Exception {
    Instant start = Instant.now();
    cluster.start(tracing, List.of(id));
    cluster.stop(id == 2 ? 3 : 2);
    cluster.write(name, id, VALUES);
    cluster.eventually(
        () -> {
          assertThat(cluster.stored(id, name)).isEqualTo(cluster.stored(1, "plain"));
          assertThat(cluster.stored(1, name)).isEqualTo(cluster.stored(1, "plain"));
        });
    return start;
  }

  /** Node 3's attributes, such as {@code raft.commit: raft.term}. Fails if a span is missing. */
  private static Set<String> attributesOf(Cluster cluster, List<String> leaderSpans, Instant since)
      throws Exception {
    Set<String> names = new TreeSet<>(leaderSpans);
    names.addAll(List.of("raft.status", "raft.log_flush"));
    Set<String> attributes = new TreeSet<>();
    for (String name : names) {
      List<ReceivedSpan> spans = cluster.spans.of(cluster.nameOf(3), name, since);
      assertThat(spans).as(name).isNotEmpty();
      spans.forEach(
          span -> span.attributes().keySet().forEach(key -> attributes.add(name + ": " + key)));
    }
    // OpenTelemetry's agent adds the thread. Waits and timeouts depend on the machine's speed.
    attributes.removeIf(each -> each.matches(".*(: thread\\..*|wait_time|: error\\.type)"));
    return attributes;
  }
}
