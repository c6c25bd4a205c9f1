package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Scene.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Raft groups, and clusters that are idle. */
@Tag("slow")
final class LeadersTest {
  private static final List<String> ALL = List.of("bern", "lima", "oslo");

  private final Scene scene = new Scene();

  private void commit(List<String> nodes, double from, double to, double every) {
    for (double time = from; time < to; time += every) {
      for (String node : nodes) {
        scene.span(node, "raft.commit", time).add();
      }
    }
  }

  private void win(String node, int term, double at) {
    scene
        .span(node, "raft.leader_election", at)
        .with("raft.term", term)
        .with("raft.election.outcome", "won")
        .add();
  }

  private void findNoMajority(String node, double from, double to) {
    for (double time = from; time < to; time += 2) {
      scene
          .span(node, "raft.pre_vote", time)
          .with("raft.term", 1)
          .with("raft.pre_vote.outcome", "unanswered")
          .add();
    }
  }

  @Test
  void aGroupThatLosesItsMajorityHasNoLeaderThoughItsTermStays() {
    win("oslo", 1, 0);
    commit(ALL, 1, 60, 0.5);
    findNoMajority("bern", 61, 100);
    win("bern", 2, 100);

    assertThat(scene.findings())
        .filteredOn(each -> each.report().kind().equals("no-leader"))
        .singleElement()
        .satisfies(
            found -> {
              assertThat(seconds(found.foundAt())).isBetween(66.0, 69.0);
              assertThat(seconds(found.until().orElseThrow())).isBetween(100.0, 100.1);
            });
    assertThat(Shop.causes(scene.findings()))
        .map(each -> each.report().kind())
        .containsOnly("silent");
  }

  @Test
  void anIdleGroupLikelyHasNoLeaderIfOnlyACandidateIsHeard() {
    win("oslo", 1, 0);
    commit(ALL, 1, 2, 1);
    findNoMajority("bern", 600, 700);

    assertThat(scene.findings())
        .extracting(each -> each.report().kind() + " " + each.report().confidence().text())
        .containsExactly("no-leader likely");
  }

  @Test
  void oneFollowerThatKeepsStandingIsNoGroupWithoutALeader() {
    win("oslo", 1, 0);
    commit(ALL, 1, 100, 40);
    commit(List.of("lima", "oslo"), 121, 500, 40);
    for (int term = 2; term < 200; term++) {
      scene
          .span("bern", "raft.leader_election", 100 + 2 * term)
          .with("raft.term", term)
          .with("raft.election.outcome", "timed_out")
          .add();
    }

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void oneCandidateIsEnoughIfItsPreVotesPass() {
    win("oslo", 1, 0);
    commit(ALL, 1, 70, 0.5);
    scene.gossip(ALL, 0, 90);
    for (int term = 2; term < 12; term++) {
      scene.span("bern", "raft.pre_vote", 70 + term).with("raft.pre_vote.outcome", "passed").add();
      scene
          .span("bern", "raft.leader_election", 70.1 + term)
          .with("raft.term", term)
          .with("raft.election.outcome", "timed_out")
          .add();
    }

    assertThat(names(scene.findings())).containsExactly("split-vote mesh");
  }

  @Test
  void aLeaderWhoseFollowersAreDownHasNoMajority() {
    win("oslo", 1, 0);
    commit(ALL, 1, 60, 0.5);
    scene.gossip(List.of("oslo"), 0, 90);
    scene.losesLinks("oslo", 61, "bern", "lima");

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactlyInAnyOrder("kill bern", "kill lima", "no-leader mesh");
    assertThat(found.get(2).report().sentence())
        .isEqualTo("Raft has lost quorum: 2 of its 3 servers are down (bern and lima).");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaderThatKeepsChangingIsReportedUnlessItWasRestarted(boolean isRestarted) {
    commit(ALL, 0, 300, 0.5);
    for (int term = 1; term < 8; term++) {
      win(ALL.get(term % 3), term, 30 * term);
      if (isRestarted) {
        scene.span(ALL.get((term + 2) % 3), "mesh.node_stop", 30 * term - 1).add();
        scene.span(ALL.get((term + 2) % 3), "mesh.node_start", 30 * term + 5).add();
      }
    }

    assertThat(names(scene.findings()))
        .isEqualTo(isRestarted ? List.of() : List.of("unstable-leader mesh"));
  }

  @Test
  void followersThatStopTalkingAfterAnElectionAreNoPartition() {
    for (double time = 0; time < 300; time += 0.2) {
      String leader = time < 100 ? "bern" : "lima";
      for (String node : ALL) {
        scene.span(node, "raft.commit", time).add();
        if (!node.equals(leader) && (time < 100 || !node.equals("oslo"))) {
          scene
              .span(node, "raft.log_replicate", time + 0.001)
              .as(SpanKind.SERVER)
              .below(scene.span(leader, "raft.log_replicate", time).as(SpanKind.CLIENT).add())
              .add();
        }
      }
    }

    assertThat(scene.findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.3, true", "3, true", "12, true", "3, false", "12, false"})
  void aVerySlowServerIsOneFindingWhileItLasts(double seconds, boolean overlaps) {
    for (String node : ALL) {
      for (double time = 0; time < 300; ) {
        double length = time >= 100 && node.equals("oslo") ? seconds : 0.02;
        if (time + length < 300) {
          scene.span(node, "raft.log_replicate", time).as(SpanKind.SERVER).lasting(length).add();
        }
        time += overlaps ? 0.5 : Math.max(0.5, length);
      }
    }

    assertThat(scene.findings())
        .filteredOn(Finding::isOpen)
        .extracting(each -> each.report().kind())
        .containsExactly("slow-follower");
    assertThat(names(scene.findings())).containsExactly("slow-follower oslo");
  }

  private void report(String node, String event, String peer, double at) {
    scene
        .span(node, "mesh.node_discovery", at)
        .event("mesh.node." + event, "mesh.peer.id", peer)
        .add();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberOfAnIdleClusterIsMissingWhileItsPeersReportItLost(boolean hasEverSent) {
    (hasEverSent ? ALL : ALL.subList(0, 2)).forEach(node -> report(node, "discovered", node, 0));
    report("bern", "lost", "oslo", 3_600);
    report("lima", "lost", "oslo", 3_600.5);
    report("bern", "discovered", "oslo", 3_700);

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("silent oslo");
    assertThat(found.get(0).report().confidence()).isEqualTo(Confidence.VERY_LIKELY);
    assertThat(seconds(found.get(0).report().since())).isBetween(3_599.0, 3_601.0);
    assertThat(seconds(found.get(0).foundAt())).isLessThan(3_610);
    assertThat(found.get(0).isOpen()).isFalse();
  }

  @Test
  void aLostMemberIsBackOnceANodeSendsWithItsId() {
    List.of("bern", "lima").forEach(node -> report(node, "discovered", node, 0));
    report("bern", "lost", "m3", 600);
    report("lima", "lost", "m3", 600.5);
    scene.span("oslo", "mesh.view", 700).with("mesh.member.id", "m3").add();

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("silent m3");
    assertThat(found.get(0).isOpen()).isFalse();
    assertThat(found.get(0).noDataSince()).isEmpty();
  }

  @Test
  void membersOfAnIdleClusterThatLoseEachOtherArePartitioned() {
    ALL.forEach(node -> report(node, "discovered", node, 0));
    for (String peer : List.of("bern", "lima")) {
      report(peer, "lost", "oslo", 600);
      report("oslo", "lost", peer, 601);
      report(peer, "discovered", "oslo", 700);
    }

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("partition oslo");
    assertThat(found.get(0).isOpen()).isFalse();
  }

  @Test
  void aContainerThatAnnouncesASecondStartHasCrashedThoughItsResourceIsTheSame() {
    String node = "ledger observability.node-3-of-the-mesh.node";
    scene.describe(node, "mesh.node.id", "node-3");
    scene.span(node, "mesh.node_start", 0).add();
    commit(List.of(node), 1, 60, 0.5);
    commit(ALL, 1, 200, 0.5);
    scene.span(node, "mesh.node_start", 75).lasting(10).add();
    commit(List.of(node), 80, 200, 0.5);

    assertThat(scene.findings())
        .extracting(each -> each.report().kind() + " " + each.report().confidence().text())
        .containsExactly("kill certain");
  }
}
