package io.meshspan.agent.server;

import static io.meshspan.agent.server.Cluster.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.server.Cluster.Leadership;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class KafkaControllersIT {
  private static final List<Integer> BROKERS = List.of(4, 5);

  @Test
  void separateControllersVoteAndBrokersObserveAndReplicate(@TempDir Path directory)
      throws Exception {
    try (KafkaCluster cluster =
        new KafkaCluster(ServerJars.newest(ServerJars.KAFKA), directory, BROKERS)) {
      cluster.start(cluster.agent(), List.of(1, 2, 3, 4, 5));
      cluster.startLoad();

      cluster.eventually(
          () -> {
            Leadership leader = cluster.leadership();
            for (int id : cluster.running()) {
              String role =
                  BROKERS.contains(id) ? "observer" : id == leader.id() ? "leader" : "follower";
              assertThat(cluster.spans.latest(cluster.nameOf(id), "raft.status").attributes())
                  .containsEntry("raft.role", role)
                  .containsEntry("raft.leader.id", cluster.nameOf(leader.id()))
                  .containsEntry("raft.term", leader.term())
                  .containsEntry("raft.voters", cluster.namesOf(VOTERS));
            }
            for (String broker : cluster.namesOf(BROKERS)) {
              assertThat(cluster.spans.latest(broker, "replication.commit").attributes())
                  .containsEntry("replication.outcome", "completed");
              assertThat(cluster.spans.linksOf(broker))
                  .containsEntry(cluster.nameOf(leader.id()), "up");
            }
            assertThat(cluster.testBed.spans("raft.log_replicate"))
                .extracting(copy -> (String) copy.attributes().get("raft.follower.id"))
                .isNotEmpty()
                .isSubsetOf(cluster.namesOf(VOTERS));
            assertThat(cluster.testBed.spans("replication.status"))
                .extracting(ReceivedSpans::nodeOf)
                .hasSameElementsAs(cluster.namesOf(BROKERS));
          });
    }
  }
}
