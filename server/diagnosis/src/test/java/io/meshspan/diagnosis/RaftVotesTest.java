package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A Raft server votes for one candidate in a term. */
final class RaftVotesTest {
  private final GroupMembers group = new GroupMembers();
  private final Scene scene = group.scene;
  private int pid;

  @BeforeEach
  void startAll() {
    start("a", "b", "c");
  }

  private void start(String... nodes) {
    for (String node : nodes) {
      startAs(node, node);
    }
  }

  private void startAs(String process, String id) {
    scene.describe(process, "service.name", "db", "mesh.node.id", id, "process.pid", "" + ++pid);
  }

  private void vote(String voter, int at, int term, String candidate) {
    decide(voter, at, "meta", term, candidate, true);
  }

  private void decide(
      String voter, int at, String groupId, int term, String candidate, boolean isGranted) {
    scene
        .span(voter, "raft.vote_decision", at)
        .with("raft.group.id", groupId)
        .with("raft.term", term)
        .with("raft.candidate.id", candidate)
        .with("raft.vote.granted", isGranted)
        .add();
  }

  @Test
  void aSecondCandidateInOneTermIsReportedWithBothVotes() {
    group.raft(0, 60, "meta", "abc", 2, "a");
    vote("c", 20, 2, "a");
    vote("c", 21, 2, "b");

    assertThat(group.incidents()).containsExactly("double-vote (certain)");
    assertThat(group.only("double-vote").report().sentence())
        .isEqualTo("c has voted for more than one candidate in term 2: c reports a; c reports b.");
    assertThat(group.only("double-vote").report().evidence()).hasSize(2);
  }

  @Test
  void onlyGrantedVotesOfOneVoterTermAndGroupAreCompared() {
    group.raft(0, 60, "meta", "abc", 2, "a");
    vote("c", 20, 2, "a");
    vote("c", 21, 2, "a");
    decide("c", 22, "meta", 2, "b", false);
    vote("b", 23, 2, "b");
    decide("c", 24, "config", 2, "b", true);
    vote("c", 25, 3, "b");

    assertThat(group.incidents()).isEmpty();
  }

  private void loseTheVoteOfC() {
    group.raft(0, 22, "meta", "c", 2, "a");
    vote("c", 20, 2, "a");
    start("c");
    vote("c", 23, 2, "b");
  }

  @Test
  void aVoteThatIsLostInARestartAlertsUntilTheVoterVotesAgain() {
    group.raft(0, 400, "meta", "ab", 2, "a");
    loseTheVoteOfC();
    group.raft(23, 400, "meta", "c", 2, "a");
    vote("c", 300, 3, "a");
    LiveBackend backend = new LiveBackend(scene.spans());

    assertThat(backend.runUntil(40).phases("double-vote")).containsExactly("FIRING");
    assertThat(backend.runUntil(299).phases("double-vote")).containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(399).phases("double-vote")).containsExactly("RESOLVED");
  }

  @Test
  void aLostVoteAndNotTheCrashIsTheRootOfTwoLeaders() {
    group.raft(0, 20, "meta", "ab", 1, "a");
    loseTheVoteOfC();
    group.raft(20, 60, "meta", "a", 2, "a");
    group.raft(23, 60, "meta", "bc", 2, "b");

    assertThat(group.incidents()).contains("double-vote (certain) < two-leaders < stale-leader");
  }

  @Test
  void aGroupThatIsWipedMayVoteDifferentlyInItsFirstTerm() {
    List.of("a", "b", "c").forEach(voter -> vote(voter, 1, 1, "a"));
    group.raft(0, 60, "meta", "abc", 1, "a");
    group.stop("abc", 60);
    start("a", "b", "c");
    List.of("a", "b", "c").forEach(voter -> vote(voter, 66, 1, "b"));
    group.raft(65, 160, "meta", "abc", 1, "b");

    assertThat(group.incidents()).isEmpty();
  }

  @Test
  void aGroupThatIsDeletedAndCreatedAgainMayVoteDifferently() {
    group.raft(0, 260, "config", "abc", 1, "a");
    vote("c", 1, 1, "a");
    group.raft(0, 60, "meta", "abc", 1, "a");
    vote("c", 200, 1, "b");
    group.raft(200, 260, "meta", "abc", 1, "b");

    assertThat(group.incidents()).isEmpty();
  }

  @Test
  void aSecondClusterWithTheSameIdsHasItsOwnVotes() {
    startAs("x", "a");
    startAs("y", "b");
    startAs("z", "c");
    vote("c", 1, 1, "a");
    group.raft(0, 120, "meta", "abc", 1, "a");
    vote("z", 30, 1, "b");
    group.raft(30, 120, "meta", "xyz", 1, "y", "xyz");

    assertThat(new LiveBackend(scene.spans()).runUntil(119).phases("double-vote")).isEmpty();
  }
}
