package io.meshspan.agent.server;

import static io.meshspan.agent.server.ReceivedSpans.number;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.server.Cluster.Leadership;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ZooKeeperIT extends ClusterContract<ZooKeeperCluster> {
  @Override
  ZooKeeperCluster create(Path directory) {
    return new ZooKeeperCluster(ServerJars.tested(ServerJars.ZOOKEEPER), directory);
  }

  @Override
  String namespace() {
    return null;
  }

  @Test
  void termAndIndexOfACommitAreTheZxidOfAWrite() {
    cluster.eventually(
        () -> {
          ReceivedSpan commit =
              spans.latest(cluster.nameOf(cluster.leadership().id()), "raft.commit");
          assertThat(cluster.written)
              .contains(
                  (number(commit, "raft.term") << Integer.SIZE)
                      + number(commit, "raft.commit.index"));
        });
  }

  @Test
  void followersJoinTheLeaderAndCatchUp() {
    cluster.eventually(
        () -> {
          Leadership leader = cluster.leadership();
          for (String node : cluster.namesOf(Cluster.votersExcept(leader.id()))) {
            assertThat(spans.latest(node, "raft.leader_election").attributes())
                .containsEntry("raft.election.outcome", "joined")
                .containsEntry("raft.term", leader.term());
            ReceivedSpan catchUp = spans.latest(node, "raft.catch_up");
            assertThat(catchUp.isError()).isFalse();
            assertThat(catchUp.attributes())
                .containsEntry("raft.follower.id", node)
                .containsEntry("raft.leader.id", cluster.nameOf(leader.id()))
                .containsEntry("raft.term", leader.term());
            assertThat(catchUp.attributes().get("raft.catch_up.mode")).isIn("entries", "snapshot");
            assertThat(spans.linksOf(cluster.nameOf(leader.id()))).containsEntry(node, "up");
          }
        });
  }

  @Test
  void anAbandonedSessionExpiresAndAClosedOneDoesNot() throws Exception {
    int leader = cluster.awaitLeader().id();

    cluster.connect(120_000).close();
    cluster.connect(120_000).close();
    // This ends the client without a word to the server.
    cluster.connect(List.of(leader), 5000).getTestable().injectSessionExpiration();

    cluster.eventually(
        () ->
            assertThat(spans.of(cluster.nameOf(leader), "raft.session_expiry"))
                .extracting(expiry -> number(expiry, "raft.sessions.count"))
                .containsExactly(1L));
  }

  @Test
  @Tag("soak")
  @Order(FAULTS + 3)
  void aServerWithoutAMajorityStaysACandidateAndReportsBothPeers() {
    int leader = cluster.awaitLeader().id();
    int survivor = cluster.running().stream().filter(id -> id != leader).findFirst().orElseThrow();
    String node = cluster.nameOf(survivor);

    Cluster.votersExcept(survivor).forEach(cluster::kill);
    Instant later = Instant.now().plusSeconds(1);

    cluster.eventually(
        () -> {
          List<ReceivedSpan> statuses = spans.of(node, "raft.status", later);
          assertThat(statuses).hasSizeGreaterThan(2);
          assertThat(statuses.get(statuses.size() - 1).attributes())
              .containsEntry("raft.role", "candidate")
              .doesNotContainKey("raft.leader.id");
          assertThat(spans.linksOf(node).values()).containsExactly("down closed", "down closed");
        });
  }
}
