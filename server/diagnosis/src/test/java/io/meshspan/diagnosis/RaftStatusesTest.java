package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Raft groups that report only {@code raft.status}, without a protocol or node IDs. */
final class RaftStatusesTest {
  private final GroupMembers group = new GroupMembers();

  @BeforeEach
  void start() {
    group.start("db", "abcdef");
  }

  @Test
  void aHealthyGroupShowsItsVotersAndItsLeader() {
    group.raft(0, 90, "meta", "abc", 1, "a");

    assertThat(group.incidents()).isEmpty();
    assertThat(group.figures()).containsExactly("3/3", "db a");
  }

  @Test
  void aKilledLeaderIsNamedWithItsSuccessor() {
    group.raft(0, 60, "meta", "abc", 1, "a");
    group.raft(60, 62, "meta", "bc", 1, "");
    group.raft(62, 120, "meta", "bc", 2, "c");

    assertThat(group.incidents()).hasSize(1);
    assertThat(group.only("silent").notes(Note.Type.IMPACT))
        .extracting(Note::sentence)
        .containsExactly("Raft lost its leader db a; db c took over.");
  }

  @Test
  void aKilledServerThatReturnsUnderAnotherNameIsNoLongerAwaited() {
    group.raft(0, 60, "meta", "abc", 1, "a");
    group.raft(60, 180, "meta", "ab", 1, "a");
    group.scene.describe("c", "service.instance.id", "z");
    group.raft(120, 180, "meta", "c", 1, "a");

    assertThat(group.only("silent").isOpen()).isFalse();
    assertThat(group.figures()).containsExactly("3/3", "db a");
  }

  @Test
  void aGroupWithoutAQuorumIsDown() {
    group.raft(0, 60, "meta", "abc", 1, "a");
    group.raft(60, 120, "meta", "c", 1, "");

    assertThat(group.only("no-leader").report().sentence())
        .isEqualTo("Raft has lost quorum: 2 of its 3 servers are down (db a and db b).");
    assertThat(group.figures())
        .containsExactly("1/3: No quorum, OUTAGE", "none: No leader, OUTAGE");
  }

  @Test
  void aLostQuorumIsNoConsequenceOfAnotherClustersNode() {
    group.start("cache", "def");
    group.view(0, 60, "def");
    group.view(60, 150, "ef");
    group.raft(0, 80, "meta", "abc", 1, "a");
    group.raft(80, 150, "meta", "abc", 1, "");

    assertThat(group.incidents()).containsExactly("silent (likely)", "no-leader (certain)");
  }

  @Test
  void serversThatAreAllMissingFromTheirOwnVotersHaveNoLeader() {
    group.raft(0, 60, "meta", "abc", 1, "a");
    group.raft(60, 90, "meta", "abc", 1, "", "xyz");

    assertThat(group.incidents()).containsExactly("no-leader (certain)");
  }

  @Test
  void serversThatHaveFailedInRunningProcessesAreDown() {
    group.raft(0, 200, "config", "abc", 4, "b");
    group.raft(0, 60, "naming", "abc", 1, "a");
    group.raft(60, 200, "naming", "c", 1, "");

    assertThat(group.only("no-leader").report().sentence())
        .isEqualTo(
            "The Raft group naming has lost quorum: 2 of its 3 servers are down (db a and db b).");
    assertThat(group.incidents()).hasSize(1);
    assertThat(group.figures()).contains("1/3: No quorum, OUTAGE");
  }

  @Test
  void aHealthyGroupDoesNotHideAnotherOnTheSameServers() {
    group.raft(0, 120, "config", "abc", 4, "b");
    group.raft(0, 60, "naming", "abc", 1, "a");
    group.raft(60, 120, "naming", "abc", 1, "");

    assertThat(group.incidents()).containsExactly("no-leader (certain)");
    assertThat(group.only("no-leader").report().sentence()).startsWith("The Raft group naming has");
    assertThat(group.figures()).containsExactly("3/3", "1/2: 1 group without leader, OUTAGE");
  }

  @Test
  void aServerWithoutALeaderInOneGroupHasOneFindingThatNamesTheOtherSide() {
    group.raft(0, 120, "config", "abc", 4, "b");
    group.raft(0, 120, "naming", "ab", 1, "a");
    group.raft(0, 60, "naming", "c", 1, "a");
    group.raft(60, 120, "naming", "c", 1, "");

    assertThat(group.only("lost-leader").report().sentence())
        .startsWith("db c has had no quorum leader")
        .endsWith("The other side, db a and db b, is led by db a.");
  }

  @Test
  void aRemovedGroupIsForgotten() {
    group.raft(0, 200, "config", "abc", 4, "b");
    group.raft(0, 60, "temporary", "abc", 1, "a");

    assertThat(group.incidents()).isEmpty();
    assertThat(group.figures()).containsExactly("3/3", "db b");
  }

  @Test
  void leadersThatKeepChangingAreFoundWithoutElectionSpans() {
    group.raft(0, 100, "meta", "abc", 1, "a");
    for (int term = 2; term < 8; term++) {
      group.raft(80 + 10 * term, 90 + 10 * term, "meta", "abc", term, term % 2 == 0 ? "b" : "a");
    }

    assertThat(group.incidents()).containsExactly("unstable-leader (certain)");
  }

  @Test
  void aServerThatKnowsOnlyItselfIsASecondLeaderOfTheTerm() {
    group.raft(0, 40, "meta", "ab", 1, "a");
    group.raft(0, 40, "meta", "c", 1, "c", "c");

    assertThat(group.incidents()).containsExactly("two-leaders (certain) < stale-leader");
    assertThat(group.only("two-leaders").report().sentence())
        .isEqualTo("Term 1 has more than one leader: db a reports db a; db c reports db c.");
    assertThat(group.only("two-leaders").report().evidence())
        .extracting(SpanRef::node)
        .containsOnly("db a", "db c");
  }

  @Test
  void oneTornReadingIsOnlyAHintHoweverOftenItArrives() {
    group.raft(0, 40, "meta", "ab", 2, "b");
    group.raft(20, 21, "meta", "c", 2, "c");
    group.raft(21, 40, "meta", "c", 2, "b");
    group.scene.spans().addAll(List.copyOf(group.scene.spans()));

    assertThat(
            GroupMembers.describe(
                group.scene.deliver(span -> Scene.seconds(span.endEpochNanos())).findings()))
        .containsExactly("two-leaders (possible)");
  }

  @Test
  void aLeaderOfAnOldTermIsStaleOnlyIfItStays() {
    group.raft(0, 60, "meta", "abc", 1, "a");
    group.raft(60, 65, "meta", "a", 1, "a");
    group.raft(60, 140, "meta", "bc", 2, "b");
    group.raft(65, 100, "meta", "a", 2, "b");
    assertThat(group.scene.findings()).noneMatch(it -> it.report().kind().equals("stale-leader"));

    group.raft(100, 140, "meta", "a", 3, "a");

    assertThat(group.only("stale-leader").report().sentence())
        .isEqualTo(
            "The servers disagree on their leader: db b and db c report db b; db a reports db a.");
  }

  @Test
  void twoGroupsWithOneNameHaveNoTwoLeaders() {
    group.raft(0, 90, "meta", "abc", 1, "a");
    group.raft(0, 90, "meta", "def", 1, "d", "def");

    assertThat(group.incidents()).containsExactly("stale-leader (possible)");
  }

  @Test
  void aHealthyGroupDoesNotHideAnotherWithItsName() {
    group.raft(0, 120, "meta", "def", 1, "d", "def");
    group.raft(1, 60, "meta", "abc", 1, "a");
    group.raft(60, 120, "meta", "c", 1, "");

    assertThat(group.only("no-leader").isOpen()).isTrue();
  }

  @Test
  void aRemovedServerThatGoesOnRunningIsNoFault() {
    group.raft(0, 60, "meta", "abcde", 1, "a", "abcde");
    group.raft(60, 100, "meta", "abc", 1, "a");
    group.raft(100, 160, "meta", "abc", 2, "b");
    group.raft(60, 160, "meta", "d", 1, "a");
    group.raft(60, 160, "meta", "e", 1, "", "abcde");

    assertThat(group.incidents()).isEmpty();
  }

  @Test
  void aGroupThatIsDeletedAndCreatedAgainViolatesNothing() {
    group.raft(0, 260, "config", "abc", 1, "a");
    group.raft(0, 30, "temporary", "abc", 1, "a");
    group.raft(30, 60, "temporary", "abc", 5, "a");
    group.raft(200, 260, "temporary", "abc", 1, "b");

    assertThat(group.incidents()).isEmpty();
  }

  @Test
  void twoGroupsWithTheSameServerIdsHaveNoTwoLeaders() {
    for (int second = 0; second < 200; second++) {
      for (String cluster : second < 90 ? List.of("blue", "green") : List.of("green")) {
        for (String id : new String[] {"n1", "n2", "n3"}) {
          String leader = cluster.equals("blue") ? "n1" : "n2";
          group.scene.describe(cluster + id, "service.name", "db", "mesh.node.id", id);
          group
              .scene
              .span(cluster + id, "raft.status", second + (cluster.equals("blue") ? 0 : 0.5))
              .with("raft.term", 1)
              .with("raft.role", id.equals(leader) ? "leader" : "follower")
              .with("raft.leader.id", leader)
              .with("raft.voters", List.of("n1", "n2", "n3"))
              .add();
        }
      }
    }

    assertThat(group.scene.findings()).allMatch(each -> each.report().isHint());
  }

  @Test
  void aServerThatRestartsWithoutItsDataHasATermThatWentBack() {
    group.raft(0, 120, "meta", "ab", 7, "a");
    group.raft(0, 60, "meta", "c", 7, "a");
    group.stop("c", 60);
    group.start("db", "c");
    group.raft(70, 71, "meta", "c", 0, "");
    group.raft(71, 120, "meta", "c", 7, "a");

    assertThat(group.incidents()).containsExactly("term-regression (certain)");
    assertThat(group.only("term-regression").report().sentence())
        .isEqualTo("The term of db c went back from 7 to 0 (group meta).");
  }

  @Test
  void aGroupThatIsSetUpAgainViolatesNothing() {
    group.raft(0, 30, "meta", "abc", 1, "a");
    group.raft(30, 60, "meta", "abc", 2, "b");
    group.stop("abc", 60);
    group.start("db", "abc");
    group.raft(65, 100, "meta", "abc", 1, "c");
    group.raft(100, 200, "meta", "abc", 2, "a");

    assertThat(group.incidents()).isEmpty();
  }

  @Test
  void aLearnerMayRestartWithoutItsData() {
    group.raft(0, 120, "meta", "abc", 7, "a");
    group
        .scene
        .span("d", "raft.status", 0) // it does not know the voters yet
        .with("raft.group.id", "meta")
        .with("raft.term", 7)
        .with("raft.role", "follower")
        .add();
    group.raft(1, 60, "meta", "d", 7, "a");
    group.stop("d", 60);
    group.start("db", "d");
    group
        .scene
        .span("d", "raft.status", 70)
        .with("raft.group.id", "meta")
        .with("raft.term", 0)
        .with("raft.role", "follower")
        .add();
    group.raft(71, 120, "meta", "d", 7, "a");

    assertThat(group.incidents()).isEmpty();
  }
}
