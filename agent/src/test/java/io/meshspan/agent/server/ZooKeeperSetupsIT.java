package io.meshspan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ReceivedSpan;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper in other setups than a working ensemble of three voters. */
@Tag("soak")
class ZooKeeperSetupsIT {
  private static final String VERSION = ServerJars.newest(ServerJars.ZOOKEEPER);

  @Test
  void aChosenLeaderThatNoFollowerReachesTimesOutAndNeverLeads(@TempDir Path directory)
      throws Exception {
    try (ZooKeeperCluster cluster = new ZooKeeperCluster(VERSION, directory)) {
      cluster.configure(
          1,
          List.of(
              cluster.member(1, "quorum"),
              cluster.member(2, "closed"),
              cluster.member(3, "quorum")));
      cluster.launch(cluster.agent(), 1);
      cluster.launch(cluster.agent(), 2);

      cluster.eventually(
          () ->
              assertThat(cluster.spans.latest("zookeeper-2", "raft.leader_election").attributes())
                  .containsEntry("raft.election.outcome", "timed_out")
                  .containsEntry("raft.term", 1L)
                  .containsEntry("raft.votes.received", 2L));
      assertThat(cluster.testBed.spans("raft.status"))
          .isNotEmpty()
          .noneMatch(status -> status.attributes().containsKey("raft.leader.id"))
          .noneMatch(status -> status.attributes().containsValue("leader"));
    }
  }

  @Test
  void anObserverDoesNotVoteUntilAReconfigurationMakesItAFollower(@TempDir Path directory)
      throws Exception {
    try (ZooKeeperCluster cluster = new ZooKeeperCluster(VERSION, directory)) {
      String third = cluster.member(3, "quorum");
      List<String> settings =
          List.of(
              cluster.member(1, "quorum"),
              cluster.member(2, "quorum"),
              third + ":observer",
              "reconfigEnabled=true",
              "skipACL=yes");
      for (int id : Cluster.VOTERS) {
        cluster.configure(id, settings);
      }
      cluster.start(cluster.agent(), Cluster.VOTERS);
      awaitThirdServer(cluster, "observer", List.of(1, 2));
      assertThat(cluster.spans.of("zookeeper-3", "raft.leader_election")).isEmpty();

      String voter = third + ":participant;" + cluster.address("client", 3);
      ZooKeeperAdmin admin = cluster.connect(120_000);
      List<ReceivedSpan> earlier = cluster.testBed.spans("mesh.link_change");
      // A server that changes its role drops its clients.
      cluster.eventually(() -> admin.reconfigure(voter, null, null, -1, null));

      awaitThirdServer(cluster, "follower", Cluster.VOTERS);
      assertThat(cluster.testBed.spans("mesh.link_change"))
          .filteredOn(change -> !earlier.contains(change)) // a slow start can close links
          .extracting(ReceivedSpans::stateOf)
          .doesNotContain("down closed");
    }
  }

  private static void awaitThirdServer(Cluster cluster, String role, List<Integer> voters) {
    cluster.eventually(
        () -> {
          String leader = cluster.nameOf(cluster.leadership().id());
          assertThat(cluster.spans.latest("zookeeper-3", "raft.status").attributes())
              .containsEntry("raft.role", role)
              .containsEntry("raft.leader.id", leader);
          for (String node : cluster.namesOf(Cluster.VOTERS)) {
            assertThat(cluster.spans.latest(node, "raft.status").attributes())
                .containsEntry("raft.voters", cluster.namesOf(voters));
          }
          assertThat(cluster.spans.linksOf("zookeeper-3")).containsEntry(leader, "up");
          assertThat(cluster.spans.linksOf(leader)).containsEntry("zookeeper-3", "up");
        });
  }

  /** {@code zkServer.sh status} runs this client with the server's flags. */
  @Test
  void aClientIsLeftAlone(@TempDir Path directory) throws Exception {
    try (ZooKeeperCluster cluster = new ZooKeeperCluster(VERSION, directory)) {
      cluster.configure(1, List.of());
      cluster.start(UnaryOperator.identity(), List.of(1));

      Application status =
          cluster.jvm(FourLetterWordMain.class.getName(), ServerJars.zooKeeper(VERSION));
      ApplicationProcess client =
          cluster.agent().apply(status).start("127.0.0.1", "" + cluster.port("client", 1), "srvr");

      assertThat(client.readLine()).startsWith("Zookeeper version: " + VERSION);
      client.finish();
      assertThat(client.log()).doesNotContain("Apache ZooKeeper is", "traces Apache ZooKeeper");
      assertThat(cluster.testBed.spans()).isEmpty();
    }
  }

  @Test
  void aStandaloneServerWorksAndSaysThatItIsNotTraced(@TempDir Path directory) throws Exception {
    try (ZooKeeperCluster cluster = new ZooKeeperCluster(VERSION, directory)) {
      cluster.configure(1, List.of());
      cluster.start(cluster.agent(), List.of(1));
      cluster.connect(120_000).close();
      cluster.stop(1);

      assertThat(cluster.logOf(1)).containsOnlyOnce("this server is standalone");
      assertThat(cluster.testBed.spans()).isEmpty();
    }
  }
}
