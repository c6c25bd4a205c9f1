package io.meshspan.model.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.raft.RaftGroup.Claim;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RaftGroupTest {
  private final RaftGroup<String> group = new RaftGroup<>();

  private void elect(String node, long term, int second) {
    group.add(new Claim<>(node, term, Duration.ofSeconds(second).toNanos(), true));
  }

  private void commit(String node, long term, int second) {
    group.add(new Claim<>(node, term, Duration.ofSeconds(second).toNanos(), false));
  }

  private void assertLeader(String node, long term) {
    assertThat(group.leader().map(Claim::source)).contains(node);
    assertThat(group.term()).isEqualTo(term);
  }

  @Test
  void aHigherTermWinsEvenIfItsLeadersClockIsBehind() {
    commit("a", 4, 60);
    commit("b", 5, 30);
    assertLeader("b", 5);
  }

  @Test
  void aDeposedLeaderThatStillCommitsIsIgnored() {
    elect("b", 5, 10);
    commit("a", 4, 15);
    assertLeader("b", 5);
  }

  @Test
  void anElectionThatArrivesLateIsIgnored() {
    elect("b", 5, 20);
    elect("a", 4, 10);
    assertLeader("b", 5);
  }

  @Test
  void aLaterElectionWithALowerTermBelongsToANewCluster() {
    commit("a", 9, 10);
    elect("b", 1, 20);
    assertLeader("b", 1);
  }

  @Test
  void withoutTermsTheLaterClaimWins() {
    commit("b", RaftGroup.NO_TERM, 20);
    commit("a", RaftGroup.NO_TERM, 10);
    assertLeader("b", RaftGroup.NO_TERM);
  }

  @Test
  void theDeposedLeaderIsKnownIfTheWinnersCommitsArriveBeforeItsElection() {
    commit("a", 4, 10);
    assertThat(group.leaderBefore(5).map(Claim::source)).contains("a");
    commit("b", 5, 12);
    commit("b", 5, 13);
    assertThat(group.leaderBefore(5).map(Claim::source)).contains("a");
  }

  @Test
  void onlyTheSendingSideOfAReplicationClaimsToLead() {
    assertThat(RaftGroup.claimsToLead("raft.log_replicate", SpanKind.CLIENT, "")).isTrue();
    assertThat(RaftGroup.claimsToLead("raft.log_replicate", SpanKind.SERVER, "")).isFalse();
  }
}
