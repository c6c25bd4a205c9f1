package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.Scene.names;
import static io.meshspan.diagnosis.Scene.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ProtocolFaultsTest {
  private static final List<String> ALL = List.of("bern", "lima", "oslo", "riga");

  private final Scene scene = new Scene();

  @BeforeEach
  void gossip() {
    scene.gossip(ALL, 0, 200);
  }

  private void replicate(Predicate<String> isSlow, double from) {
    for (double time = 0; time < 120; time += 0.5) {
      for (String node : ALL) {
        scene
            .span(node, "raft.log_replicate", time)
            .as(SpanKind.SERVER)
            .lasting(time >= from && isSlow.test(node) ? 0.2675 : 0.0245)
            .add();
      }
    }
  }

  @Test
  void aServerThatBecomesSlowerThanTheOthersIsNamed() {
    replicate("oslo"::equals, 80);

    assertThat(scene.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly("oslo writes the Raft log slowly: 267 ms per entry, its peers 24 ms.");
  }

  @Test
  void aSlowServerStaysNamedAcrossARestartOfTheBackend() {
    replicate("oslo"::equals, 30);

    List<Finding> found = scene.findingsWithRestartAt(45);

    assertThat(names(found)).containsExactly("slow-follower oslo");
    assertThat(found.get(0).isOpen()).isTrue();
  }

  @Test
  void noServerIsNamedIfAllBecomeSlow() {
    replicate(node -> true, 80);

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void aServerThatHasAlwaysBeenSlowerIsUsual() {
    replicate("oslo"::equals, 0);

    assertThat(scene.findings()).isEmpty();
  }

  @Test
  void oneVerySlowTrainingIsAStraggler() {
    for (int time = 0; time < 150; time += 20) {
      for (String node : ALL) {
        scene
            .span(node, "fl.local_training", time)
            .lasting(time == 120 && node.equals("lima") ? 9 : 0.4)
            .add();
      }
    }

    assertThat(names(scene.findings())).containsExactly("straggler lima");
  }

  private void elect(String node, int term, String outcome, double at) {
    scene
        .span(node, "raft.leader_election", at)
        .with("raft.term", term)
        .with("raft.election.outcome", outcome)
        .add();
  }

  @Test
  void failedElectionsLastUntilOneIsWon() {
    elect("bern", 1, "won", 2);
    for (int term = 2; term < 8; term++) {
      elect("oslo", term, "timed_out", 60 + term);
    }
    elect("lima", 8, "won", 70);
    for (String loser : List.of("bern", "oslo", "riga")) {
      elect(loser, 8, "lost", 71);
    }

    List<Finding> found = scene.findings();

    assertThat(names(found)).containsExactly("split-vote mesh");
    assertThat(seconds(found.get(0).until().orElseThrow())).isBetween(70.0, 71.0);
  }

  @Test
  void commitsOfOneGroupDoNotHideThatAnotherHasNoLeader() {
    for (int time = 0; time < 90; time++) {
      scene
          .span("bern", "raft.commit", time)
          .with("raft.group.id", time < 50 && time % 2 == 0 ? "orders" : "users")
          .add();
    }
    for (int term = 2; term < 8; term++) {
      scene
          .span("oslo", "raft.leader_election", 50 + 4 * term)
          .with("raft.group.id", "orders")
          .with("raft.term", term)
          .with("raft.election.outcome", "timed_out")
          .add();
    }

    assertThat(scene.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly(
            "The Raft group orders has no leader: 6 election attempts failed in terms 2 to 7.");
  }

  /** Every node executes the transaction. */
  private Span submit(String sender, String outcome, int gasLimit, double at) {
    Span root = scene.span(sender, "submit", at).lasting(1).add();
    ALL.forEach(node -> execute(node, root, outcome, gasLimit, at + 0.5));
    return root;
  }

  private void execute(String node, Span root, String outcome, int gasLimit, double at) {
    scene
        .span(node, "contract.call", at)
        .below(root)
        .with("contract.function", "pay(uint256)")
        .with("contract.call.outcome", outcome)
        .with("contract.gas.used", Math.min(gasLimit, 90_000))
        .with("contract.gas.limit", gasLimit)
        .add();
  }

  private void usualTransactions() {
    for (int time = 0; time < 80; time++) {
      submit(ALL.get(time % 4), "success", 200_000, time);
    }
  }

  @Test
  void revertsNameTheirSenderAndCountOnce() {
    usualTransactions();
    submit("riga", "reverted", 200_000, 85);
    Span root = submit("riga", "reverted", 200_000, 90);
    execute("bern", root, "reverted", 200_000, 170); // as a node does that catches up

    assertThat(names(scene.findings())).containsExactly("revert riga");
  }

  @Test
  void revertsOfMostSendersNameTheFunctionAndTheVoteBefore() {
    usualTransactions();
    Span vote =
        scene
            .span("bern", "dao.proposal_execute", 82)
            .with("dao.proposal.outcome", "executed")
            .with("dao.proposal.change", "setLimit(60)")
            .add();
    for (int time = 85; time < 100; time++) {
      submit(ALL.get(time % 4), "reverted", 200_000, time);
    }

    List<Finding> found = scene.findings();
    Finding last = found.get(found.size() - 1);

    assertThat(names(List.of(last))).containsExactly("revert pay()");
    assertThat(last.changes()).extracting(Change::trace).containsExactly(vote.traceId());
    assertThat(last.changes().get(0).sentence())
        .isEqualTo("A proposal was executed: setLimit(60).");
    assertThat(found).extracting(Finding::incident).containsOnly(last.incident());
  }

  @Test
  void singleRevertsOfSeveralSendersAreUsual() {
    usualTransactions();
    ALL.forEach(sender -> submit(sender, "reverted", 200_000, 85));
    ALL.forEach(sender -> submit(sender, "success", 200_000, 90));

    assertThat(scene.findings()).isEmpty();
  }

  /** A transaction from outside the mesh: each node starts a trace of its own. */
  private void commit(String account, String outcome, boolean isReplayed, int at) {
    for (String node : ALL) {
      Span commit =
          scene
              .span(node, "ledger.transaction_commit", at)
              .with("ledger.transaction.id", "tx-" + at)
              .with("ledger.transaction.sender", account)
              .with("ledger.transaction.replayed", isReplayed)
              .lasting(0.01)
              .add();
      execute(node, commit, outcome, 200_000, at);
    }
  }

  @Test
  void withoutItsTraceTheSenderIsItsAccountAndReplaysDoNotCount() {
    usualTransactions();
    for (int time = 85; time < 100; time += 5) {
      commit("0xA1", "reverted", false, time);
      commit("0xB2", "reverted", true, time + 1);
    }

    assertThat(names(scene.findings())).containsExactly("revert 0xA1");
  }

  @Test
  void onlyALimitFarBelowTheUsualGasIsAFinding() {
    usualTransactions();
    submit("bern", "out_of_gas", 88_000, 85);
    submit("lima", "out_of_gas", 35_000, 90);

    assertThat(scene.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly("lima gives pay() 35,000 gas; it usually takes 90,000.");
  }

  @Test
  void declaredEventsAndNumbersAreFindings() {
    scene
        .span("bern", "fl.aggregation", 30)
        .with("fl.round", 4)
        .event("fl.outlier", "fl.client.id", "riga")
        .add();
    scene.span("oslo", "ebpf.buffer_read", 35).with("ebpf.events.lost", 0).add();
    scene.span("lima", "ebpf.buffer_read", 40).with("ebpf.events.lost", 12).add();

    assertThat(scene.findings())
        .extracting(each -> each.report().sentence())
        .containsExactly(
            "riga's model update in round 4 is an outlier.",
            "lima lost 12 eBPF events: its buffer is full.");
  }

  @Test
  void aFamilyIsDiagnosedAsSoonAsItIsDeclared() throws IOException {
    String registry =
        """
        {"spans": {"dht.lookup": {}}, "findings": {"long-lookup": {
          "sentence": "{subject} needs {dht.hops} hops.",
          "evidence": [{"span": "dht.lookup", "attribute": "dht.hops", "above": 20}]}}}
        """;
    scene.span("bern", "dht.lookup", 30).with("dht.hops", 20).add();
    scene.span("lima", "dht.lookup", 31).with("dht.hops", 21).add();
    Replay replay =
        new Replay(
            FindingKinds.of(new ObjectMapper().readTree(registry)), DiagnosisSettings.DEFAULTS);
    scene.spans().forEach(replay::add);

    assertThat(replay.run())
        .extracting(each -> each.report().sentence())
        .containsExactly("lima needs 21 hops.");
  }

  @Test
  void theSameFaultWithinAMinuteIsTheSameIncident() {
    for (int time : List.of(30, 70, 190)) {
      scene.span("lima", "ebpf.buffer_read", time).with("ebpf.events.lost", 1).add();
      for (int later = 1; later < 30; later++) {
        scene.span("lima", "ebpf.buffer_read", time + later).with("ebpf.events.lost", 0).add();
      }
    }

    assertThat(scene.findings()).extracting(Finding::incident).containsExactly(1L, 1L, 3L);
  }

  @Test
  @Tag("slow")
  void arbitraryValuesAndTimesNeverFailAndFindingsAreBounded() throws IOException {
    List<String> names = List.copyOf(new TreeSet<>(FindingKinds.ofBuild().spans()));
    List<String> keys =
        new ObjectMapper()
            .readTree(
                FindingKinds.class.getResourceAsStream("/io/meshspan/conventions/registry.json"))
            .path("attributes")
            .propertyStream()
            .map(Map.Entry::getKey)
            .toList();
    List<Object> values =
        List.of(
            "",
            "bern",
            "n7",
            "NaN",
            "-1e300",
            "$1{",
            -1,
            0,
            7,
            Integer.MAX_VALUE,
            "failed",
            "expired",
            "down",
            "lossy",
            "slow",
            "up",
            "reverted",
            "out_of_gas",
            "success",
            "won",
            "lost",
            "unreachable",
            false);
    Span previous = scene.spans().get(0);
    for (int i = 0; i < 4_000; i++) {
      Scene.Draft draft =
          scene
              .span(
                  "n" + scene.random.nextInt(1 + i / 50),
                  pick(names),
                  (i % 1_000 == 0 ? pick(List.of(1e5, -1e5)) : 1.0) * i / 40)
              .as(pick(List.of(SpanKind.values())))
              .lasting(pick(List.of(0.0, -5.0, 0.1, 30.0)));
      keys.stream()
          .filter(any -> scene.random.nextBoolean())
          .forEach(key -> draft.with(key, pick(values)));
      previous = (scene.random.nextBoolean() ? draft.below(previous) : draft).add();
    }

    assertThat(scene.findings()).hasSizeBetween(1, 1_000);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(scene.random.nextInt(choices.size()));
  }
}
