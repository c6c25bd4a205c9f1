package io.meshspan.agent.server;

import static io.meshspan.agent.server.Cluster.VOTERS;
import static io.meshspan.agent.server.ReceivedSpans.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.meshspan.agent.fixture.ReceivedSpan;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaIT extends ClusterContract<KafkaCluster> {
  private static final String PARTITION = "messaging.destination.partition.id";
  private static final String LAST_OFFSET = "replication.offset.last";

  @Override
  KafkaCluster create(Path directory) {
    return new KafkaCluster(ServerJars.tested(ServerJars.KAFKA), directory, VOTERS);
  }

  @Override
  String namespace() {
    return "kafka-" + KafkaCluster.CLUSTER_ID.substring(0, 8);
  }

  @Test
  void aBatchLeadsFromItsLeaderToTheSameOffsetAtEachFollower() {
    for (int leader : VOTERS) {
      cluster.eventually(() -> assertBatchIsFollowed(leader));
    }
  }

  private void assertBatchIsFollowed(int leader) throws Exception {
    ReceivedSpan commit = secondLatest(cluster.nameOf(leader), "replication.commit");
    String partition = Integer.toString(VOTERS.indexOf(leader));
    long offset = number(commit, LAST_OFFSET);
    assertThat(commit.attributes())
        .containsEntry("messaging.destination.name", KafkaCluster.TOPIC)
        .containsEntry(PARTITION, partition)
        .containsEntry("replication.leader.epoch", 0L)
        .containsEntry("replication.outcome", "completed");
    assertThat(cluster.written).contains(partition + "@" + offset);
    assertThat(spans.childrenOf(commit, "replication.append"))
        .singleElement()
        .extracting(ReceivedSpan::attributes, MAP)
        .containsEntry("replication.role", "leader")
        .containsEntry(LAST_OFFSET, offset);

    List<ReceivedSpan> fetches = spans.childrenOf(commit, "replication.fetch");
    assertThat(fetches)
        .extracting(fetch -> (String) fetch.attributes().get("replication.follower.id"))
        .containsExactlyInAnyOrderElementsOf(cluster.namesOf(Cluster.votersExcept(leader)));
    for (ReceivedSpan fetch : fetches) {
      assertThat(fetch.attributes()).containsEntry("replication.follower.in_sync", true);
      assertThat(spans.linkingTo(fetch, "replication.append"))
          .singleElement()
          .extracting(ReceivedSpan::attributes, MAP)
          .containsEntry("mesh.node.id", fetch.attributes().get("replication.follower.id"))
          .containsEntry("replication.role", "follower")
          .containsEntry(PARTITION, partition)
          .containsEntry(LAST_OFFSET, offset);
    }
  }

  @Test
  void eachBrokerCountsItsPartitionsAndNamesThoseThatItLeads() {
    cluster.eventually(
        () -> {
          for (int id : VOTERS) {
            String node = cluster.nameOf(id);
            assertThat(spans.latest(node, "replication.status").attributes())
                .containsEntry("replication.broker.state", "active")
                .containsEntry("replication.partitions.leading", 1L)
                .containsEntry("replication.partitions.following", 2L)
                .containsEntry("replication.partitions.under_replicated", 0L)
                .containsEntry("replication.partitions.stalled", 0L)
                .containsEntry("replication.partitions.offline", 0L);
            assertThat(spans.latest(node, "replication.leader_change").attributes())
                .containsEntry("replication.leader.id", node)
                .containsEntry(
                    "replication.partitions.names",
                    List.of(KafkaCluster.TOPIC + "-" + VOTERS.indexOf(id)));
          }
        });
  }
}
