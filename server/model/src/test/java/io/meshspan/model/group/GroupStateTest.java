package io.meshspan.model.group;

import static io.meshspan.model.group.GroupReport.NO_TERM;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.group.GroupReport.Role;
import io.meshspan.model.group.GroupReport.Source;
import io.meshspan.store.model.SpanKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupStateTest {
  private final GroupState<String> group =
      new GroupState<>(node -> node, (reporter, id) -> Optional.empty());

  private void add(
      String node, int second, Source source, Role role, long term, String id, String leader) {
    GroupReport report = new GroupReport(source, "", "", role, term, id, leader, List.of());
    group.add(node, report, Duration.ofSeconds(second).toNanos());
  }

  private void elect(String node, long term, int second) {
    add(node, second, Source.ELECTION, Role.LEADER, term, "", "");
  }

  private void commit(String node, long term, int second) {
    add(node, second, Source.COMMIT, Role.LEADER, term, "", "");
  }

  private void status(String node, long term, int second, String leader) {
    Role role = leader.equals(node) ? Role.LEADER : Role.FOLLOWER;
    add(node, second, Source.STATUS, role, term, "", leader);
  }

  private void view(String node, String id, String coordinator) {
    add(node, 1, Source.VIEW, Role.UNKNOWN, NO_TERM, id, coordinator);
  }

  private Optional<String> leader() {
    return group.leader(any -> true).map(GroupState.Leader::name);
  }

  private void assertLeader(String node, long term) {
    assertThat(leader()).contains(node);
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
  void commitsThatGoOnInALowerTermBelongToANewCluster() {
    commit("a", 9, 10);
    commit("b", 1, 20);
    assertLeader("a", 9);
    commit("b", 1, 31);
    assertLeader("b", 1);
  }

  @Test
  void withoutTermsTheLaterClaimWins() {
    commit("b", NO_TERM, 20);
    commit("a", NO_TERM, 10);
    assertLeader("b", NO_TERM);
  }

  @Test
  void electionsInRisingTermsEndAClaimWithoutATerm() {
    commit("a", NO_TERM, 10);
    add("b", 12, Source.FAILED_ELECTION, Role.CANDIDATE, 7, "", "");
    assertThat(leader()).contains("a");

    add("b", 13, Source.FAILED_ELECTION, Role.CANDIDATE, 8, "", "");
    assertThat(leader()).isEmpty();
  }

  @Test
  void theDeposedLeaderIsKnownIfTheWinnersCommitsArriveBeforeItsElection() {
    commit("a", 4, 10);
    assertThat(group.leaderBefore(5)).contains("a");
    commit("b", 5, 12);
    commit("b", 5, 13);
    assertThat(group.leaderBefore(5)).contains("a");
  }

  @Test
  void onlyTheSendingSideOfAReplicationClaimsToLead() {
    assertThat(GroupReport.of("raft.log_replicate", SpanKind.CLIENT, key -> null).leads()).isTrue();
    assertThat(GroupReport.of("raft.log_replicate", SpanKind.SERVER, key -> null).leads())
        .isFalse();
  }

  @Test
  void followersNameALeaderThatSendsNoSpans() {
    status("b", 3, 10, "a");
    assertThat(leader()).contains("a");
  }

  @Test
  void aLeaderThatStepsDownOutweighsTheOlderReportsOfItsFollowers() {
    status("a", 3, 10, "a");
    status("b", 3, 10, "a");
    status("a", 3, 12, "");
    assertThat(leader()).isEmpty();
  }

  @Test
  void theHighestTermLeadsASplitEvenOnTheSmallerSide() {
    status("a", 3, 10, "a");
    status("b", 3, 10, "a");
    status("c", 4, 10, "c");

    assertThat(leader()).contains("c");
    assertThat(group.sides(any -> true))
        .isEqualTo(Map.of("a", List.of("a", "b"), "c", List.of("c")));
  }

  @Test
  void aLateBatchIsNoSilence() {
    status("a", 3, 10, "a");
    status("b", 3, 25, "a");
    assertThat(group.members()).noneMatch(group::isSilent);

    status("b", 3, 26, "a");
    assertThat(group.sides(any -> true)).isEqualTo(Map.of("a", List.of("b")));
  }

  @Test
  void anAddressNamesItsLatestOwnerAndAnUnknownOneStays() {
    view("a", "10.0.0.1", "10.0.0.1");
    view("b", "10.0.0.2", "10.0.0.1");
    assertThat(leader()).contains("a");

    view("c", "10.0.0.1", "10.0.0.1");
    view("d", "10.0.0.4", "10.0.0.9");
    assertThat(group.sides(any -> true)).containsOnlyKeys("c", "10.0.0.9");
  }

  @Test
  void aLeaderIsASecondSideOnlyIfItReportsAfterItsSuccessorsElection() {
    List.of("a", "b", "c").forEach(node -> status(node, 1, 1, "a"));
    List.of("b", "c").forEach(node -> status(node, 2, 2, "b"));
    assertThat(group.sides(any -> true)).isEqualTo(Map.of("b", List.of("b", "c")));

    status("a", 1, 3, "a");
    assertThat(group.sides(any -> true)).containsOnlyKeys("a", "b");
  }

  @Test
  void theIdByWhichALeaderNamesItselfStandsForItsNode() {
    add("pod-a", 1, Source.STATUS, Role.LEADER, 1, "", "7");
    add("pod-b", 1, Source.STATUS, Role.FOLLOWER, 1, "", "7");

    assertThat(group.sides(any -> true)).isEqualTo(Map.of("pod-a", List.of("pod-a", "pod-b")));
  }
}
