package io.meshspan.instrumentation.zookeeper;

import static io.meshspan.instrumentation.zookeeper.SimulatedServer.ZOOKEEPER;
import static io.meshspan.instrumentation.zookeeper.SimulatedServer.zxid;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.instrumentation.common.server.SimulatedNode;
import io.opentelemetry.api.trace.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ZabProposalsTest {
  private final SimulatedServer server = new SimulatedServer();
  private final SimulatedNode node = server.node;
  private final ZabProposals proposals = server.hooks.proposals;

  private void propose(long zxid) {
    proposals.onProposing(server.header(zxid));
    server.leader.with(ZkAccessors.LAST_PROPOSED, zxid);
  }

  private void commit(long zxid) {
    server.leader.with(ZkAccessors.LAST_COMMITTED, zxid);
    proposals.onCommitted(zxid);
  }

  private Object receive(long zxid) {
    Object request = ZOOKEEPER.with(ZkAccessors.REQUEST_HEADER, server.header(zxid));
    proposals.onReceived(request);
    return request;
  }

  private List<String> replications() {
    return node.values(
        "raft.log_replicate",
        "raft.follower.id",
        "raft.term",
        "raft.log.index",
        "raft.replication.outcome",
        "duration");
  }

  @Test
  void aProbeHasItsCommitAndEachFollowersAcknowledgement() {
    server.lead(5);
    propose(zxid(5, 70));
    proposals.onAcknowledged(1, zxid(5, 70));
    proposals.onAcknowledged(3, zxid(5, 69));
    node.advanceMillis(4);
    proposals.onAcknowledged(2, zxid(5, 70));
    commit(zxid(5, 70));
    node.advanceMillis(30);
    proposals.onAcknowledged(3, zxid(5, 70));
    node.run(1);

    assertThat(node.values("raft.commit", "raft.term", "raft.commit.index", "duration"))
        .containsExactly("5 70 4ms");
    assertThat(replications())
        .containsExactlyInAnyOrder("zookeeper-2 5 70 matched 4ms", "zookeeper-3 5 70 matched 34ms");
  }

  @Test
  void aHundredWritesASecondAreOneProbe() {
    server.lead(5);
    for (int i = 1; i <= 500; i++) {
      propose(zxid(5, i));
      proposals.onAcknowledged(2, zxid(5, i));
      proposals.onAcknowledged(3, zxid(5, i));
      commit(zxid(5, i));
      node.advanceMillis(10);
    }
    node.run(1);

    assertThat(node.values("raft.commit", "raft.commit.index"))
        .containsExactly("1", "101", "201", "301", "401");
  }

  @Test
  void aFollowerThatDoesNotAcknowledgeInFiveSecondsIsUnreachable() {
    server.lead(5);
    propose(zxid(5, 1));
    proposals.onAcknowledged(2, zxid(5, 1));
    commit(zxid(5, 1));
    node.run(7);

    assertThat(replications())
        .containsExactly("zookeeper-2 5 1 matched 0ms", "zookeeper-3 5 1 unreachable 5500ms");
    assertThat(node.values("raft.status", "raft.commit.wait_time")).containsOnly("");
  }

  @Test
  void aStalledCommitShowsInTheLeadersStatusUntilItEnds() {
    server.lead(5);
    propose(zxid(5, 1));
    node.run(4);
    assertThat(node.last("raft.status", "raft.commit.index", "raft.commit.wait_time"))
        .isEqualTo("0 3.0");

    commit(zxid(5, 1));
    node.run(1);
    assertThat(node.last("raft.status", "raft.commit.index", "raft.commit.wait_time"))
        .isEqualTo("1");
  }

  @Test
  void theCommitIndexStartsAgainInANewEpoch() {
    server.follow(2, 5);
    server.database.with(ZkAccessors.LAST_APPLIED, zxid(5, 70));
    node.run(1);
    assertThat(node.last("raft.status", "raft.term", "raft.commit.index")).isEqualTo("5 70");

    server.startElection();
    server.follow(3, 6);
    node.run(1);
    assertThat(node.last("raft.status", "raft.term", "raft.commit.index")).isEqualTo("6 0");
  }

  @Test
  void aFollowersSpanLastsUntilItHasFlushedTheProbe() {
    server.follow(2, 5);
    Object probe = receive(zxid(5, 70));
    Object next = receive(zxid(5, 71));
    proposals.onStored("an earlier request");
    node.advanceMillis(6);
    proposals.onStored(probe);
    proposals.onStored(next);
    node.run(1);

    assertThat(replications()).containsExactly("zookeeper-1 5 70 matched 6ms");
    assertThat(node.spans("raft.log_replicate").get(0).getKind()).isEqualTo(SpanKind.SERVER);
  }

  @Test
  void aProbeThatWasNeverFlushedDoesNotBlockThoseOfTheNextLeader() {
    server.follow(2, 5);
    receive(zxid(5, 70));
    server.startElection();
    node.advanceMillis(1000);
    server.follow(3, 6);
    proposals.onStored(receive(zxid(6, 1)));
    node.run(1);

    assertThat(replications()).containsExactly("zookeeper-1 6 1 matched 0ms");
  }
}
