package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.diagnosis.coverage.BlindSpot;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invariants of the settings, on spans that no family declares. */
final class OwnInvariantsTest {
  private static final String UNIQUE =
      """
      rules:
        - kind: diverged
          sentence: "Index {log.index}: {sides}."
          evidence: [{span: apply, unique: state.digest, per: log.index}]
      """;
  private static final String CONVERGES =
      """
      rules:
        - kind: stale
          sentence: "For {lasted}, {sides}."
          evidence: [{span: apply, converges: state.digest}]
          for: 30s
      """;
  private static final String RISES =
      """
      rules:
        - kind: rewound
          sentence: "{subject} fell from {peak} to {log.index}."
          evidence: [{span: apply, never_decreases: log.index}]
      """;

  private final Scene scene = new Scene();
  private int pid;

  @BeforeEach
  void startAll() {
    List.of("a", "b").forEach(this::start);
  }

  private void start(String node) {
    scene.describe(node, "service.name", "kv", "mesh.node.id", node, "process.pid", "" + ++pid);
  }

  private Scene.Draft apply(String node, double at, int index, Object digest) {
    return scene.span(node, "apply", at).with("log.index", index).with("state.digest", digest);
  }

  private List<String> sentences(String settings) {
    return scene.findings(Scene.settings(settings)).stream()
        .filter(each -> List.of("diverged", "stale", "rewound").contains(each.report().kind()))
        .map(each -> each.report().sentence())
        .toList();
  }

  private List<String> blindSpots(String settings) {
    Replay replay = scene.replay(Scene.settings(settings));
    replay.run();
    return replay.coverage().blindSpots().stream()
        .map(BlindSpot::sentence)
        .filter(each -> each.startsWith("The rule"))
        .toList();
  }

  @Test
  void twoSpansWithOneKeyAndDifferentValuesAreAViolation() {
    apply("a", 0, 1, "x").add();
    apply("a", 1, 2, "y").add();
    apply("b", 2, 1, "x").add();
    assertThat(sentences(UNIQUE)).isEmpty();

    apply("b", 9, 2, "z").add();

    assertThat(sentences(UNIQUE)).containsExactly("Index 2: a reports y; b reports z.");
  }

  /** Both nodes apply an entry every 10 s, and have differed only at index 2. */
  private void healedViolation(IntConsumer inSecond) {
    for (int index = 0; index < 200; index++) {
      inSecond.accept(10 * index);
      apply("a", 10 * index + 1, index, "x").add();
      apply("b", 10 * index + 2, index, index == 2 ? "y" : "x").add();
    }
  }

  @ParameterizedTest
  @CsvSource({"a, x, b, x", "b, y, b, x", "b, y, a, x", "a, x, b, y"})
  void replaysOfTheLogDoNotRepeatAViolationThatHasEnded(
      String first, String firstValue, String second, String secondValue) {
    healedViolation(
        at -> {
          if (at == 600 || at == 1200) {
            start(at == 600 ? first : second);
            apply(at == 600 ? first : second, at, 2, at == 600 ? firstValue : secondValue).add();
          }
        });

    assertThat(sentences(UNIQUE)).containsExactly("Index 2: a reports x; b reports y.");
  }

  @ParameterizedTest
  @CsvSource({"a, x", "a, z", "b, z"})
  void aViolationThatHasEndedReturnsWithAThirdValueOrWhenAProcessRepeatsItsOwn(
      String node, String value) {
    healedViolation(at -> {});
    apply(node, 1995, 2, value).add();

    assertThat(sentences(UNIQUE)).hasSize(2);
  }

  @Test
  void aClusterThatIsSetUpAgainDoesNotInheritAViolation() {
    healedViolation(at -> {});
    startAll();
    for (int index = 0; index < 20; index++) {
      apply("a", 2100 + index, index, "z").add();
      apply("b", 2100 + index, index, "z").add();
    }

    assertThat(sentences(UNIQUE)).hasSize(1);
  }

  @Test
  void spansWithoutTheKeyAreNotCompared() {
    scene.span("a", "apply", 0).with("state.digest", "x").add();
    scene.span("b", "apply", 0).with("state.digest", "y").add();

    assertThat(sentences(UNIQUE)).isEmpty();
    assertThat(blindSpots(UNIQUE)).singleElement().asString().contains("log.index");
  }

  @Test
  void longValuesDifferAtTheirEndAndListsHaveNoOrder() {
    apply("a", 0, 1, List.of("x", "y")).add();
    apply("b", 0, 1, List.of("y", "x")).add();
    assertThat(sentences(UNIQUE)).isEmpty();

    apply("a", 1, 2, "x".repeat(300) + "1").add();
    apply("b", 1, 2, "x".repeat(300) + "2").add();

    assertThat(sentences(UNIQUE)).hasSize(1);
  }

  @Test
  void aSecondRunOfAllNodesIsNotComparedWithTheFirst() {
    for (int run = 0; run < 2; run++) {
      startAll();
      for (int index = 0; index < 20; index++) {
        apply("a", 30 * run + index, index, "run " + run).add();
        apply("b", 30 * run + index, index, "run " + run).add();
      }
    }

    assertThat(sentences(UNIQUE)).isEmpty();
  }

  @Test
  void hashesAreComparedOnceAnEqualOneShowsThatTheKeyIsShared() {
    apply("a", 0, 1, "hmac:0000000000000001").add();
    apply("b", 1, 1, "hmac:0000000000000002").add();
    assertThat(sentences(UNIQUE)).isEmpty();
    assertThat(blindSpots(UNIQUE)).singleElement().asString().contains("MESHSPAN_REDACTION_KEY");

    apply("a", 2, 2, "hmac:0000000000000003").add();
    apply("b", 3, 2, "hmac:0000000000000003").add();

    assertThat(sentences(UNIQUE)).singleElement().asString().startsWith("Index 1:");
    assertThat(blindSpots(UNIQUE)).isEmpty();
  }

  @Test
  void aReplicaThatFollowsConstantChangesHasConverged() {
    for (int second = 0; second < 120; second++) {
      apply("a", second, 0, "v" + second).add();
      apply("b", second, 0, "v" + (second - 5)).add();
    }

    assertThat(sentences(CONVERGES)).isEmpty();
  }

  @Test
  void aReplicaThatStaysBehindConstantChangesHasNotConverged() {
    for (int second = 0; second <= 60; second += 5) {
      apply("a", second, 0, "v" + second).add();
      apply("b", second, 0, "v" + Math.min(second, 10)).add();
    }

    assertThat(sentences(CONVERGES)).containsExactly("For 45 s, b reports v10; a reports v60.");
  }

  @Test
  void aValueMayDecreaseOnlyWithARestart() {
    apply("a", 0, 9, "").add();
    start("a");
    apply("a", 10, 3, "").add();
    apply("a", 11, 5, "").add();
    assertThat(sentences(RISES)).isEmpty();

    apply("a", 12, 4, "").add();

    assertThat(sentences(RISES)).containsExactly("a fell from 5 to 4.");
  }

  @Test
  void overlappingSpansHaveNoOrder() {
    apply("a", 0, 4, "").lasting(3).add();
    apply("a", 1, 5, "").add();

    assertThat(sentences(RISES)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          converges: a                         | converges needs a time
          unique: a, converges: b              | two invariants in one entry
          unique: a, per: a                    | a is part of its own key
          unique: a, durable: true             | durable does not apply to unique
          unique: a, attribute: b, above: 1    | above does not apply to unique
          unique: a, event: e                  | event does not apply to unique
          per: a                               | per does not apply to an entry without an invariant
          never_decreases: service.name        | service.name is not a number
          """)
  void aMistakeIsRefusedWithItsReason(String keys, String message) {
    String settings = "rules: [{kind: k, sentence: s, evidence: [{span: apply, " + keys + "}]}]";

    assertThatThrownBy(() -> Scene.settings(settings)).hasMessageContaining(message);
  }

  @Test
  void theTimeOfABuiltInInvariantCanBeTuned() {
    GroupMembers group = new GroupMembers();
    group.start("cache", "ab");
    group.view(0, 30, "ab");
    group.view(30, 80, "a");
    group.view(30, 80, "b");

    assertThat(group.scene.findings(Scene.settings("rules: [{kind: split-brain, for: 45s}]")))
        .hasSize(1);
    assertThat(group.scene.findings(Scene.settings("rules: [{kind: split-brain, for: 1m}]")))
        .isEmpty();
  }
}
