package io.meshspan.query.protocols;

import static io.meshspan.query.protocols.StoredSpans.resource;
import static io.meshspan.query.protocols.StoredSpans.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins with n1 as the leader of n2 and n3 in term 2, until second 20. */
final class ReportedLeaderTest {
  private final StoredSpans stored = new StoredSpans();
  private String protocol = "kraft";

  @BeforeEach
  void lead() {
    statuses(1, 20, "leader", 2, "n1");
    statuses(1, 20, "follower", 2, "n2", "n3");
  }

  @AfterEach
  void close() {
    stored.close();
  }

  private void add(int second, String node, String name, String attributes) {
    stored.add(second, resource("service.name=kafka mesh.node.id=kafka-" + node), name, attributes);
  }

  private void statuses(int from, int to, String role, int term, String... nodes) {
    for (int second = from; second <= to; second++) {
      for (String node : nodes) {
        String attributes = "raft.group.id=metadata raft.protocol=%s raft.role=%s raft.term=%s";
        add(second, node, Activity.STATUS, attributes.formatted(protocol, role, term));
      }
    }
  }

  private List<String> roles() {
    return NodeRoles.of(stored.queries(), until(900)).nodes().stream()
        .map(node -> (node.isLeader() ? "*" : "") + String.join("; ", node.roles()))
        .toList();
  }

  @Test
  void brokersThatLeadPartitionsAreNoRaftLeaders() {
    statuses(1, 20, "observer", 2, "n4");
    add(20, "n2", NodeRoles.BROKER, "replication.partitions.leading=334");
    add(
        20,
        "n4",
        NodeRoles.BROKER,
        "replication.partitions.leading=0 replication.broker.state=shutting_down");

    assertThat(roles())
        .containsExactly(
            "*KRaft leader, term 2",
            "KRaft follower; broker, leads 334 partitions",
            "KRaft follower",
            "KRaft observer; broker, shutting down");
  }

  @Test
  void aServerThatJoinsALeaderDoesNotDeposeIt() {
    protocol = "zab";
    add(21, "n3", Activity.ELECTION, "raft.term=3 raft.election.outcome=joined");
    statuses(21, 22, "leader", 2, "n1");
    statuses(22, 22, "follower", 2, "n2", "n3");

    assertThat(roles()).containsExactly("*Zab leader, epoch 2", "Zab follower", "Zab follower");
  }

  @Test
  void aLeaderThatDoesNotKnowOfItsSuccessorLeadsNoMore() {
    statuses(21, 31, "leader", 2, "n1");
    statuses(21, 30, "leader", 3, "n2");

    assertThat(roles()).startsWith("KRaft server", "*KRaft leader, term 3");
  }

  @Test
  void oneCandidateWithAHigherTermDoesNotDeposeTheLeader() {
    statuses(21, 30, "leader", 2, "n1");
    statuses(21, 30, "follower", 2, "n2");
    statuses(21, 31, "candidate", 9, "n3");

    assertThat(roles())
        .containsExactly("*KRaft leader, term 2", "KRaft follower", "KRaft candidate");
  }

  @Test
  void nobodyLeadsOnceAllOtherVotersAreCandidates() {
    statuses(22, 24, "candidate", 2, "n2", "n3");

    assertThat(roles()).containsExactly("KRaft server", "KRaft candidate", "KRaft candidate");
  }

  @Test
  void aLeaderWhoseSpansStopLeadsWhileItsFollowersNameIt() {
    for (int second = 21; second <= 60; second++) {
      add(
          second,
          "n2",
          Activity.STATUS,
          "raft.group.id=metadata raft.role=follower raft.term=2 raft.leader.id=kafka-n1");
    }

    assertThat(roles()).startsWith("*Raft leader, term 2");
  }

  @Test
  void aLeaderThatHasStoppedReportingLeadsNoMore() {
    statuses(21, 40, "follower", 2, "n2");

    assertThat(roles()).startsWith("KRaft server");
  }
}
