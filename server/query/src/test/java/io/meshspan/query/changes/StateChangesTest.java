package io.meshspan.query.changes;

import static io.meshspan.query.changes.Script.every;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

final class StateChangesTest {
  private final Script script = new Script();

  /** Three members send a status every two seconds. */
  private void raft(BiFunction<String, Integer, String> status) {
    for (String id : List.of("n1", "n2", "n3")) {
      every(
          2,
          second ->
              script.span(
                  second,
                  "kv %s mesh.node.id=%<s".formatted(id),
                  "raft.status",
                  status.apply(id, (int) second).replace("~", "raft.")));
    }
  }

  /** Six members send a view every two seconds. */
  private void views(BiFunction<Integer, Integer, String> view) {
    for (int id = 1; id <= 6; id++) {
      int node = id;
      every(
          2,
          second ->
              script.span(
                  second,
                  "kv n%s mesh.node.id=n%<s".formatted(node),
                  "mesh.view",
                  ("~group.id=web; " + view.apply(node, (int) second)).replace("~", "mesh.")));
    }
  }

  @Test
  void aSplitIsOneLineForEachSideThatNamesTheLostMembers() {
    views(
        (node, second) ->
            second < 340 || second >= 360
                ? "~coordinator.id=n1; ~members=[n1,n2,n3,n4,n5,n6]"
                : node <= 4
                    ? "~coordinator.id=n1; ~members=[n1,n2,n3,n4]"
                    : "~coordinator.id=n5; ~members=[n5,n6]");

    assertThat(script.lines())
        .containsExactlyInAnyOrder(
            "08:05:40.0 state n5, n6: view (group web): members 6 → 2 (-n1, -n2, -n3, -n4) → 6 (+n1, +n2, +n3, +n4) (until 08:06:00)",
            "08:05:40.0 state n5, n6: new coordinator: n1 → n5 → n1 (group web) (until 08:06:00)",
            "08:05:40.0 state n1, n2, n3, n4: view (group web): members 6 → 4 (-n5, -n6) → 6 (+n5, +n6) (until 08:06:00)");
  }

  @Test
  void membersAreNamedByTheirNodesUnlessTheySendNoView() {
    views(
        (node, second) ->
            "~member.id=id%s; ~coordinator.id=id1; ~members=[id1,id2,id3,id4,id5,%s]"
                .formatted(node, second < 340 ? "id6" : "id7"));

    assertThat(script.lines()).singleElement().asString().endsWith("members 6 → 6 (-n6, +id7)");
  }

  @Test
  void aNewGroupNamesItsMembersByTheirNodes() {
    raft((id, second) -> "~term=3");
    String view = "~member.id=%s; ~coordinator.id=a7; ~members=[a7,c9]".replace("~", "mesh.");
    script.span(350, "kv n1 mesh.node.id=n1", "mesh.view", view.formatted("a7"));
    script.span(350, "kv n2 mesh.node.id=n2", "mesh.view", view.formatted("c9"));

    assertThat(script.lines())
        .singleElement()
        .asString()
        .contains("members [n1, n2]", "coordinator n1");
  }

  @Test
  void aMemberThatAlwaysHadAnotherCoordinatorDiffers() {
    views((node, second) -> "~coordinator.id=" + (node == 6 ? "n6" : "n1"));

    assertThat(script.lines())
        .containsExactly(
            "throughout differs n6: view (group web): coordinator is n6, but n1 on 5 peers");
  }

  @Test
  void aSteadyClusterHasNoChange() {
    raft((id, second) -> "~term=3; ~leader.id=n1; ~commit.index=" + 10 * second);

    assertThat(script.text()).contains("Nothing has changed. Unchanged: protocol states (1).");
  }

  @Test
  void anElectionIsOneLineForAllMembers() {
    raft((id, second) -> second < 340 ? "~term=3; ~leader.id=n1" : "~term=4; ~leader.id=n2");

    assertThat(script.lines())
        .containsExactly("08:05:40.0 state n1, n2, n3: new leader: n1 → n2, in term 4");
  }

  @Test
  void aNewLeaderIsListedEvenIfTheBaselineHasManyElections() {
    raft(
        (id, second) ->
            "~leader.id="
                + (second >= 340 ? "n3" : second < 280 && second / 30 % 2 == 0 ? "n2" : "n1"));

    assertThat(script.lines())
        .containsExactly(
            "08:05:40.0 state n1, n2, n3: new leader: n1 → n3",
            "08:00:30.0 state n1, n2, n3: new leader: n2 → n1 → … → n1 (until 08:04:30)");
  }

  @Test
  void theMemberWhoseCommitsStopIsNamed() {
    raft(
        (id, second) -> "~commit.index=" + 10 * (id.equals("n3") ? Math.min(second, 340) : second));

    assertThat(script.lines())
        .containsExactly("08:05:40.0 state n3: raft status: commit index stopped growing for 58 s");
  }

  @Test
  void aPositionThatGoesBackIsListed() {
    raft(
        (id, second) ->
            "~commit.index=" + (id.equals("n2") && second >= 340 ? second - 340 : second));

    assertThat(script.lines())
        .containsExactly(
            "08:05:40.0 state n2: raft status: commit index went back from 338 to 0 (until 08:05:42)");
  }

  @Test
  void aMemberThatAlwaysHadAnotherLeaderDiffers() {
    raft((id, second) -> "~leader.id=" + (id.equals("n3") ? "n3" : "n1"));

    assertThat(script.lines())
        .containsExactly("throughout differs n3: raft status: leader is n3, but n1 on 2 peers");
  }

  @Test
  void aTypedSpanThatTheBaselineLacksIsListedWithItsAttributes() {
    raft((id, second) -> "~term=3");
    script.span(350, "kv n2 mesh.node.id=n2", "raft.leader_election", "raft.term=4");

    assertThat(script.lines()).containsExactly("08:05:50.0 new n2: raft leader election: term 4");
  }

  @Test
  void aConsumerThatSticksAtAPartitionShowsItsLag() {
    every(
        5,
        second -> {
          int end = 50 * (int) second;
          String offsets = "consumer_group.partitions=[orders-0,orders-1]; consumer_group.offsets.";
          script.span(
              second,
              "kafka a",
              "consumer_group.log_status",
              offsets + "end=[%d,%<d]".formatted(end));
          script.span(
              second + 0.1,
              "kafka a",
              "consumer_group.status",
              offsets
                  + "committed=[%d,%d]; messaging.consumer.group.name=billing"
                      .formatted(end, Math.min(end, 50 * 330)));
        });

    assertThat(script.lines())
        .containsExactly(
            "08:05:30.1 state kafka: consumer group status (group billing): offsets committed stopped growing in orders-1 for 65 s, lag 0 → 3,250 in orders-1");
  }

  @Test
  void aMeasureThatFallsIsShownWithItsLowestValue() {
    every(
        2,
        second ->
            script.span(
                second,
                "kv a",
                "mesh.disk_status",
                "mesh.disk.free=" + (second < 300 ? 1000 : second == 300 ? 2500 : 10)));

    assertThat(script.lines()).singleElement().asString().endsWith("1,000 B → 10 B");
  }

  @Test
  void aTopicThatAlternatesIsNoState() {
    every(
        1,
        second ->
            script.span(
                second,
                "kafka a",
                "replication.commit",
                "messaging.destination.name="
                    + (second > 330 && second % 2 == 0 ? "imports" : "orders")));

    assertThat(script.lines()).isEmpty();
  }

  @Test
  void amongManyGroupsOnlyRepeatedChangesOfMembersAreListed() {
    for (int i = 0; i < 100; i++) {
      script.span(
          4 * i, "kafka a", "consumer_group.member_change", "messaging.consumer.group.name=g" + i);
    }
    for (int i = 0; i < 10; i++) {
      script.span(
          340 + i,
          "kafka a",
          "consumer_group.member_change",
          "messaging.consumer.group.name=storm");
    }

    assertThat(script.lines()).singleElement().asString().contains(" storm), 10 times");
  }

  @Test
  void statusesWithLongListsAreSampledAndTheReportSaysSo() {
    String ends = "consumer_group.offsets.end=[" + "7,".repeat(999) + "7]";
    every(1, second -> script.span(second, "kafka a", "consumer_group.log_status", ends));

    assertThat(script.text()).contains("Some protocol states were not compared.");
  }

  @Test
  void aCoordinatorHasTheNameOfItsNode() {
    views(
        (node, second) ->
            "~member.id=u%s; ~coordinator.id=u%s".formatted(node, second < 340 ? 1 : 2));

    assertThat(script.lines())
        .singleElement()
        .asString()
        .endsWith("new coordinator: n1 → n2 (group web)");
  }

  @Test
  void theStaleLeaderDiffersAndNotItsSuccessor() {
    raft(
        (id, second) ->
            second < 390 || id.equals("n1") ? "~term=2; ~leader.id=n1" : "~term=3; ~leader.id=n3");

    assertThat(script.lines())
        .containsExactly(
            "08:06:30.0 state n2, n3: new leader: n1 → n3, in term 3",
            "throughout differs n1: raft status: leader is n1, but n3 on 2 peers");
  }

  @Test
  void groupsWithOneIdAndNoCommonVoterDoNotDiffer() {
    raft(
        (id, second) ->
            id.equals("n3") ? "~leader.id=n3; ~voters=[n3]" : "~leader.id=n1; ~voters=[n1,n2]");

    assertThat(script.lines()).isEmpty();
  }
}
