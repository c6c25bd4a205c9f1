package io.meshspan.diagnosis;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups that report {@code mesh.view}. */
final class SplitBrainTest {
  private final GroupMembers group = new GroupMembers();

  @BeforeEach
  void start() {
    group.start("cache", "abcde");
  }

  private void splitAt60Until(int second) {
    group.view(0, 60, "abc");
    group.view(60, second, "ab");
    group.view(60, second, "c");
  }

  @Test
  void aSplitNamesBothSidesAndEndsWithTheMerge() {
    splitAt60Until(120);
    group.view(120, 180, "abc");

    Finding split = group.only("split-brain");

    assertThat(group.incidents()).containsExactly("split-brain (very likely)");
    assertThat(split.report().sentence())
        .isEqualTo(
            "The group has more than one coordinator: cache a and cache b report cache a;"
                + " cache c reports cache c.");
    assertThat(split.report().evidence())
        .extracting(SpanRef::node)
        .containsOnly("cache a", "cache c");
    assertThat(Scene.seconds(split.report().since())).isBetween(60.0, 62.0);
    assertThat(Scene.seconds(split.foundAt())).isBetween(75.0, 78.0);
    assertThat(Scene.seconds(split.until().orElseThrow())).isBetween(118.0, 121.0);
    assertThat(group.figures()).containsExactly("3/3", "cache a");
  }

  @Test
  void aSplitIsFoundAmongMoreMembersThanAreReadOfAList() {
    String many =
        IntStream.range(0, 150).mapToObj(i -> Character.toString(0x4E00 + i)).collect(joining());
    group.start("cache", many);
    group.view(0, 20, many);
    group.view(20, 45, many.substring(0, 110));
    group.view(20, 45, many.substring(110));

    assertThat(group.incidents()).containsExactly("split-brain (very likely)");
  }

  @Test
  void theFiguresOfASplitShowItsSides() {
    splitAt60Until(120);

    assertThat(group.figures()).containsExactly("3/3 (2 + 1)", "cache a and cache c");
  }

  @Test
  void namedMembersAreOneClusterThoughEachHasItsOwnService() {
    for (String node : new String[] {"a", "b", "c"}) {
      group.scene.describe(node, "service.name", "peer-" + node, "mesh.node.id", node);
    }
    group.view(0, 30, "abc");

    assertThat(group.figures()).containsExactly("3/3", "a");
  }

  @Test
  void aSplitStaysOneCertainFindingAcrossARestartOfTheBackend() {
    splitAt60Until(300);

    assertThat(group.scene.findingsWithRestartAt(120))
        .singleElement()
        .matches(Finding::isOpen)
        .matches(each -> !each.report().sentence().contains("never listed"));
  }

  @Test
  void aNodeThatCannotRejoinAfterItsRestartIsASplit() {
    group.view(0, 60, "abc");
    group.stop("c", 60);
    group.start("cache", "c");
    group.view(60, 100, "ab");
    group.view(65, 100, "c");

    assertThat(group.incidents()).containsExactly("split-brain (very likely)");
  }

  @Test
  void aRollingRestartAndScalingAreNoFault() {
    group.view(0, 60, "abc");
    String order = "abc";
    for (int at = 60; at < 150; at += 30) {
      String first = order.substring(0, 1);
      group.stop(first, at);
      group.start("cache", first);
      group.view(at, at + 10, order.substring(1));
      order = order.substring(1) + first;
      group.view(at + 10, at + 30, order);
    }
    group.view(150, 200, "abcde");
    group.stop("de", 200);
    group.view(200, 300, "abc");

    assertThat(group.incidents()).isEmpty();
    assertThat(group.figures()).containsExactly("3/3", "cache a");
  }

  @Test
  void nodesThatStartApartGetAMinuteToMerge() {
    group.view(0, 50, "ab");
    group.view(0, 50, "c");
    group.view(50, 120, "abc");

    assertThat(group.incidents()).isEmpty();
  }

  @Test
  void aNodeThatNeverFindsItsPeersIsALikelySplit() {
    group.view(0, 90, "ab");
    group.view(0, 90, "c");

    assertThat(group.incidents()).containsExactly("split-brain (likely)");
    assertThat(group.only("split-brain").report().sentence())
        .contains("have never listed each other", "service.namespace");
  }

  @Test
  void twoClustersWithOneNameAreOnlyAHint() {
    group.view(0, 90, "abc");
    group.view(0, 90, "de");

    assertThat(group.incidents()).containsExactly("split-brain (possible)");
  }

  @Test
  void anotherServiceWithTheSameGroupNameIsOnlyAHint() {
    group.start("reports", "d");
    group.view(0, 90, "abc");
    group.view(0, 90, "d");

    assertThat(group.incidents()).containsExactly("split-brain (possible)");
  }

  @Test
  void aSecondClusterIsNoSideOfASplit() {
    splitAt60Until(120);
    group.view(0, 120, "de");

    assertThat(group.only("split-brain").report().sentence()).doesNotContain("cache d");
  }

  @Test
  void besideASecondClusterAHandoverIsNoSplitAndASplitEnds() {
    group.view(0, 400, "de");
    group.view(0, 100, "abc");
    group.stop("a", 100);
    group.view(100, 101, "b");
    group.view(101, 200, "bc");
    assertThat(group.incidents()).doesNotContain("split-brain (very likely)");

    group.view(200, 260, "b");
    group.view(200, 260, "c");
    group.view(260, 400, "bc");

    assertThat(group.scene.findings())
        .filteredOn(each -> !each.report().isHint())
        .singleElement()
        .matches(each -> !each.isOpen());
  }

  @Test
  void aReplacedMemberThatReturnsAloneIsASplit() {
    group.view(0, 60, "abc");
    group.view(60, 100, "ab");
    group.view(100, 200, "abd");
    group.view(150, 200, "c");

    assertThat(group.only("split-brain").report().sentence()).contains("cache c reports cache c");
  }

  @Test
  void aKilledMemberIsAwaitedUntilAnotherNodeReplacesIt() {
    group.view(0, 60, "abc");
    group.view(60, 120, "ab");
    group.view(120, 180, "abd");

    assertThat(Scene.seconds(group.only("silent").until().orElseThrow())).isBetween(110.0, 125.0);
    assertThat(group.figures()).containsExactly("3/3", "cache a");
  }

  @Test
  void aKilledCoordinatorIsNamedWithItsSuccessor() {
    group.view(0, 60, "abc");
    group.view(60, 120, "bc");

    assertThat(group.only("silent").notes(Note.Type.IMPACT))
        .extracting(Note::sentence)
        .containsExactly("cache a was the coordinator; cache b took over.");
    assertThat(group.incidents()).hasSize(1);
    assertThat(group.figures()).containsExactly("2/3: 1 node down, ABNORMAL", "cache b");
  }

  @Test
  void coordinatorsAreNamedByTheirNodeAlsoWithManyChannelsInAProcess() {
    for (int second = 0; second < 120; second++) {
      for (int channel = 0; channel < 64; channel++) {
        String suffix = "-" + channel;
        for (String node : List.of("a", "b", "c")) {
          List<String> side =
              second < 60 || channel > 0
                  ? List.of("a", "b", "c")
                  : node.equals("c") ? List.of("c") : List.of("a", "b");
          group
              .scene
              .span(node, "mesh.view", second)
              .with("mesh.group.id", "channel" + suffix)
              .with("mesh.member.id", node + suffix)
              .with("mesh.coordinator.id", side.get(0) + suffix)
              .with("mesh.members", side.stream().map(each -> each + suffix).toList())
              .add();
        }
      }
    }

    assertThat(group.only("split-brain").report().sentence()).doesNotContain("a-0", "c-0");
  }
}
