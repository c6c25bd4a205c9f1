package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alert of an invariant stays open while it is violated, and ends when the nodes agree. */
final class InvariantRecoveryTest {
  private static final List<String> NODES = List.of("a", "b", "c");

  private final GroupMembers group = new GroupMembers();
  private final Scene scene = group.scene;

  @TempDir Path data;

  InvariantRecoveryTest() {
    group.start("kv", "abcde");
  }

  private LiveBackend backend() {
    return new LiveBackend(scene.spans());
  }

  private void split(int from, int to) {
    group.view(from, to, "abc");
    group.view(from, to, "de");
  }

  @Test
  void aSplitAfterAGapInTheDataAlerts() {
    group.view(0, 30, "abcde");
    split(100, 130);

    assertThat(backend().runUntil(129).phases("split-brain")).containsExactly("FIRING");
  }

  @Test
  void aSplitOutlastsARestartOfTheBackendAndEndsWithTheMerge() {
    group.view(0, 30, "abcde");
    split(30, 250);
    group.view(250, 290, "abcde");
    LiveBackend backend = backend().runUntil(60).restartAt(100, data).runUntil(249);

    assertThat(backend.phases("split-brain")).containsExactly("FIRING");
    assertThat(backend.alerts().get(0).report().sentence()).doesNotContain("never listed");
    assertThat(backend.runUntil(289).phases("split-brain")).containsExactly("RESOLVED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSplitWithADarkSideIsNotResolved(boolean sendsHeartbeats) {
    group.view(0, 30, "abcde");
    split(30, 60);
    group.view(60, 240, "abc");
    for (int at = 0; sendsHeartbeats && at < 240; at += 5) {
      scene.span("d", "runtime.status", at).with("runtime.status.period", 5).add();
      scene.span("e", "runtime.status", at).with("runtime.status.period", 5).add();
    }

    assertThat(backend().runUntil(239).phases("split-brain")).containsExactly("UNVERIFIED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSplitClosesWithoutDataIfOneSideIsNoLongerWatched(boolean isIgnored) {
    NODES.forEach(it -> scene.describe(it, "service.name", "kv-" + it, "mesh.node.id", it));
    group.view(0, 20, "abc");
    group.view(20, 120, "ab");
    group.view(20, isIgnored ? 120 : 60, "c");
    LiveBackend backend = backend().runUntil(61);
    var unused =
        isIgnored ? backend.reload(Scene.settings("ignore-services: kv-c")) : backend.forget("c");

    assertThat(backend.runUntil(119).phases("split-brain")).containsExactly("CLOSED_WITHOUT_DATA");
  }

  @Test
  void aSplitEndsWhenANewMemberReplacesTheSideThatWasAlone() {
    group.view(0, 20, "abc");
    group.view(20, 60, "ab");
    group.view(20, 60, "c");
    group.stop("c", 60);
    group.view(60, 70, "ab");
    group.view(70, 120, "abd");

    assertThat(backend().runUntil(119).phases("split-brain")).containsExactly("RESOLVED");
  }

  private void commit(int at, int index, boolean isDiverged) {
    for (String node : NODES) {
      scene
          .span(node, "raft.commit", at + NODES.indexOf(node))
          .with("raft.commit.index", index)
          .with("raft.state.hash", (isDiverged && node.equals("c") ? "bad" : "ok") + index)
          .with("raft.group.id", "kv")
          .add();
    }
  }

  @Test
  void aDivergenceIsOneFindingUntilTheSameNodesAgreeAtALaterIndex() {
    group.raft(0, 1600, "kv", "abc", 1, "a");
    commit(10, 100, false);
    commit(20, 200, true);
    commit(500, 300, true);
    commit(700, 100, false); // a replay
    commit(1500, 400, false);
    LiveBackend backend = backend().runUntil(600).restartAt(610, data).runUntil(1499);

    assertThat(backend.phases("diverged-replica")).containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(1599).phases("diverged-replica")).containsExactly("RESOLVED");
  }

  @Test
  void twoLeadersEndWithALaterTerm() {
    group.raft(0, 20, "kv", "abc", 1, "a");
    group.raft(20, 150, "kv", "ac", 2, "a");
    group.raft(20, 150, "kv", "b", 2, "b");
    group.raft(150, 270, "kv", "abc", 3, "c");
    LiveBackend backend = backend();

    assertThat(backend.runUntil(149).phases("two-leaders")).containsExactly("FIRING");
    assertThat(backend.runUntil(269).phases("two-leaders")).containsExactly("RESOLVED");
    assertThat(backend.phases("stale-leader")).containsExactly("RESOLVED");
  }

  @Test
  void aTermRegressionEndsOnceTheTermIsBack() {
    group.raft(0, 260, "kv", "ab", 7, "a");
    group.raft(0, 20, "kv", "c", 7, "a");
    group.raft(20, 150, "kv", "c", 2, "");
    group.raft(150, 260, "kv", "c", 7, "a");
    LiveBackend backend = backend();

    assertThat(backend.runUntil(149).phases("term-regression")).containsExactly("UNVERIFIED");
    assertThat(backend.runUntil(259).phases("term-regression")).containsExactly("RESOLVED");
  }

  /** Each node reports every five seconds, in another second. */
  private void statuses(
      String span, String key, IntFunction<Object> value, IntFunction<Object> ofC) {
    for (int at = 0; at < 420; at++) {
      if (at % 5 < NODES.size()) {
        scene
            .span(NODES.get(at % 5), span, at)
            .with(key, (at % 5 == 2 ? ofC : value).apply(at))
            .add();
      }
    }
  }

  @Test
  void aStalledChainEndsOnceTheNodeHasCaughtUpAlthoughNoHeightsAreEqual() {
    statuses(
        "ledger.status",
        "ledger.block.height",
        at -> at,
        at -> at < 120 ? Math.min(at, 20) : at < 300 ? at / 5 : at);
    LiveBackend backend = backend();

    assertThat(backend.runUntil(299).alerts()).singleElement().matches(it -> it.isOpen());
    assertThat(backend.runUntil(400).phases("stalled-chain")).containsExactly("RESOLVED");
  }

  @Test
  void aStaleCrdtEndsOnceItFollowsTheChanges() {
    statuses(
        "crdt.status",
        "crdt.state.hash",
        at -> "h" + at,
        at -> "h" + (at < 300 ? Math.min(at, 20) : at));
    LiveBackend backend = backend().runUntil(120).restartAt(130, data);

    assertThat(backend.runUntil(299).phases("stale-crdt")).containsExactly("FIRING");
    assertThat(backend.runUntil(400).phases("stale-crdt")).containsExactly("RESOLVED");
  }

  @Test
  void aDivergedCrdtEndsWithARepairAtTheSameVersion() {
    for (int at = 0; at < 330; at += 10) {
      for (String node : NODES) {
        String hash = node.equals("c") && at < 200 ? "bad" : "ok";
        scene
            .span(node, "crdt.status", at)
            .with("crdt.version", "v1")
            .with("crdt.state.hash", hash)
            .add();
      }
    }
    LiveBackend backend = backend();

    assertThat(backend.runUntil(199).phases("diverged-crdt")).containsExactly("FIRING");
    assertThat(backend.runUntil(320).phases("diverged-crdt")).containsExactly("RESOLVED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConflictOfTwoProposersEndsWithLaterSlotsOrClosesWithoutThem(boolean goOn) {
    for (int slot = 0; slot < (goOn ? 30 : 11); slot++) {
      scene
          .span(slot % 2 == 0 ? "a" : "b", "propose", 5 * slot)
          .with("slot", slot)
          .with("value", "x")
          .add();
    }
    scene.span("b", "propose", 51).with("slot", 10).with("value", "y").add();
    scene.span("a", "other", 52).add();
    String rule =
        "rules: [{kind: two, sentence: s, evidence: [{span: propose, unique: value, per: slot}]}]";
    LiveBackend backend = backend().reload(Scene.settings(rule)).runUntil(goOn ? 170 : 1100);

    assertThat(backend.phases("two")).containsExactly(goOn ? "RESOLVED" : "CLOSED_WITHOUT_DATA");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void aSecondTrainingIsNotComparedWithTheFirst(int rounds) {
    for (int n = 0; n < 3 * rounds; n++) {
      for (String node : NODES) {
        boolean isStale = n == 24 && node.equals("c");
        scene
            .span(node, "fl.local_training", 10 * n)
            .lasting(2)
            .with("fl.round", n % rounds + 1)
            .with("fl.global_model.hash", "model" + (isStale ? n - 1 : n))
            .add();
      }
    }

    assertThat(backend().runUntil(30 * rounds).alerts())
        .hasSize(rounds / 10)
        .allMatch(each -> each.report().sentence().endsWith("kv c reports model23."));
  }
}
