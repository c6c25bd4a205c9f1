package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates each protocol on three nodes, correctly and with a fault of node c from second 60. */
final class FamilyChecksTest {
  private static final List<String> NODES = List.of("a", "b", "c");
  private static final int END = 240;

  private final Scene scene = new Scene();

  @BeforeEach
  void start() {
    NODES.forEach(node -> scene.describe(node, "mesh.node.id", node));
    scene.gossip(NODES, 0, END);
  }

  private static boolean isFaulty(String node, int second) {
    return node.equals("c") && second >= 60;
  }

  private static String hash(Object state) {
    return Integer.toHexString(state.toString().hashCode());
  }

  private void assertIncidents(String expected) {
    assertThat(String.join(", ", GroupMembers.describe(scene.findings())))
        .isEqualTo(expected == null ? "" : expected);
  }

  private String sentence() {
    return scene.findings().stream().map(Finding::report).findFirst().orElseThrow().sentence();
  }

  @ParameterizedTest
  @CsvSource({"false,", "true, diverged-replica (certain)"})
  void raftServersThatApplyOneEntryDifferentlyDiverge(boolean hasBug, String incidents) {
    List<Integer> log = scene.random.ints(END, 0, 1000).boxed().toList();
    for (String node : NODES) {
      Map<Integer, Integer> state = new TreeMap<>();
      for (int index = 0; index < END; index++) {
        boolean isWrong = hasBug && node.equals("c") && index == 60;
        state.merge(log.get(index) % 7, log.get(index) + (isWrong ? 1 : 0), Integer::sum);
        scene
            .span(node, "raft.commit", index + 3 * NODES.indexOf(node) / 10.0)
            .with("raft.commit.index", index)
            .with("raft.state.hash", hash(state))
            .add();
      }
    }

    assertIncidents(incidents);
  }

  /** Last-writer-wins registers. Two nodes write at once every 40 s, and gossip loses a third. */
  @ParameterizedTest
  @CsvSource({
    "none,",
    "deaf, stale-crdt (very likely)",
    "keeps its own value on a tie, diverged-crdt (certain)"
  })
  void crdtReplicasMustConverge(String bug, String incidents) {
    record Write(int time, String node) {}
    Map<String, Write> values = new HashMap<>();
    Map<String, Map<String, Integer>> versions = new HashMap<>();
    NODES.forEach(node -> values.put(node, new Write(-1, "")));
    NODES.forEach(node -> versions.put(node, new TreeMap<>()));
    for (int second = 0; second < END; second++) {
      for (String node : NODES) {
        if (second % 40 == 0 && !node.equals("c")) {
          values.put(node, new Write(second, node));
          versions.get(node).merge(node, 1, Integer::sum);
        }
      }
      for (String node : NODES) {
        String peer = NODES.get(scene.random.nextInt(3));
        if (scene.random.nextInt(3) > 0 && !(bug.equals("deaf") && isFaulty(node, second))) {
          Write own = values.get(node);
          Write other = values.get(peer);
          boolean winsTie = !bug.startsWith("keeps") && other.node().compareTo(own.node()) > 0;
          if (other.time() > own.time() || (other.time() == own.time() && winsTie)) {
            values.put(node, other);
          }
          Map.copyOf(versions.get(peer))
              .forEach((writer, count) -> versions.get(node).merge(writer, count, Math::max));
        }
        if (second % 10 == 1) {
          scene
              .span(node, "crdt.status", second)
              .with("crdt.key", "title")
              .with("crdt.version", versions.get(node))
              .with("crdt.state.hash", hash(values.get(node)))
              .add();
        }
      }
    }

    assertIncidents(incidents);
  }

  @ParameterizedTest
  @CsvSource({
    "none, true,",
    "forks, true, ledger-fork (certain)",
    "forks, false,",
    "lags, true,",
    "stops, true, stalled-chain (very likely)"
  })
  void nodesMustHaveTheSameChainOfFinalBlocks(String fault, boolean isFinal, String incidents) {
    for (String node : NODES) {
      List<Integer> chain = new ArrayList<>();
      for (int second = 0; second < END; second++) {
        String own = isFaulty(node, second) ? fault : "none";
        boolean isStuck = own.equals("stops") || (own.equals("lags") && second < 100);
        while (!isStuck && chain.size() <= second / 2) {
          chain.add(chain.size() + (own.equals("forks") ? 1 : 0));
          scene
              .span(node, "ledger.block_create", second + chain.size() / 1000.0)
              .with("ledger.block.height", chain.size())
              .with("ledger.block.hash", hash(chain))
              .with("ledger.block.final", isFinal)
              .add();
        }
        if (second % 5 == NODES.indexOf(node)) {
          scene.span(node, "ledger.status", second).with("ledger.block.height", chain.size()).add();
        }
      }
    }

    assertIncidents(incidents);
  }

  @ParameterizedTest
  @CsvSource({"true,", "false, invalid-proof (certain)"})
  void aMerkleProofMustBeValid(boolean isValid, String incidents) {
    scene.span("a", "ledger.merkle_proof", 60).with("ledger.merkle.valid", isValid).add();

    assertIncidents(incidents);
  }

  @Test
  void anInvalidProofNamesItsMakerBesideItsVerifier() {
    Span check =
        scene.span("a", "ledger.merkle_proof", 60).with("ledger.merkle.valid", false).add();
    scene
        .span("c", "ledger.merkle_proof", 60)
        .with("ledger.merkle.valid", false)
        .below(check)
        .add();

    assertThat(sentence()).startsWith("a and c made or received an invalid Merkle proof");
  }

  @Test
  void theEvidenceHasBothSidesAlsoIfTheyShareATrace() {
    for (int second = 0; second < END; second += 5) {
      Span round = scene.span("a", "fl.aggregation", second).add();
      for (String node : NODES) {
        scene
            .span(node, "fl.local_training", second + 1)
            .with("fl.round", second)
            .with("fl.global_model.hash", hash(isFaulty(node, second) ? 55 : second))
            .below(round)
            .add();
      }
    }

    assertThat(scene.findings().get(0).report().evidence())
        .extracting(SpanRef::node)
        .startsWith("a", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "contract.call, contract.transaction.id, contract.result.hash, false,",
    "contract.call, contract.transaction.id, contract.result.hash, true, diverged-call (certain)",
    "fl.local_training, fl.round, fl.global_model.hash, false,",
    "fl.local_training, fl.round, fl.global_model.hash, true, stale-model (certain)"
  })
  void allNodesMustHaveOneHashForAKey(
      String span, String key, String attribute, boolean hasBug, String incidents) {
    for (int second = 0; second < END; second += 5) {
      for (String node : NODES) {
        int input = hasBug && isFaulty(node, second) ? 55 : second;
        scene
            .span(node, span, second + scene.random.nextDouble())
            .with(key, second)
            .with(attribute, hash(input))
            .add();
      }
    }

    assertIncidents(incidents);
  }

  @ParameterizedTest
  @CsvSource({
    "executed, tx-2, treasury,",
    "failed, tx-3, treasury,",
    "executed, tx-3, grants,",
    "executed, tx-3, treasury, 'Proposal 7 was executed by more than one transaction:"
        + " a and b report tx-2; c reports tx-3.'",
    "defeated, tx-2, treasury, 'Proposal 7 has more than one outcome:"
        + " a and b report executed; c reports defeated.'"
  })
  void aProposalIsExecutedOnce(String outcome, String transaction, String dao, String sentence) {
    execute("a", 50, "failed", "tx-1", "treasury");
    execute("a", 60, "executed", "tx-2", "treasury");
    execute("b", 60, "executed", "tx-2", "treasury");
    execute("c", 70, outcome, transaction, dao);

    assertThat(scene.findings().isEmpty() ? null : sentence()).isEqualTo(sentence);
  }

  private void execute(String node, int second, String outcome, String transaction, String dao) {
    scene
        .span(node, "dao.proposal_execute", second)
        .with("dao.id", dao)
        .with("dao.proposal.id", "7")
        .with("dao.proposal.outcome", outcome)
        .with("dao.transaction.id", transaction)
        .add();
  }

  /** A cycle every five seconds. An empty kind is no action. */
  private void act(String node, IntFunction<String> kindInCycle) {
    for (int cycle = 0; cycle < END / 5; cycle++) {
      if (!kindInCycle.apply(cycle).isEmpty()) {
        scene
            .span(node, "mape_k.execute", 5 * cycle)
            .with("mape_k.actions.executed", 1)
            .event(
                "mape_k.action",
                "mape_k.action.kind",
                kindInCycle.apply(cycle),
                "mape_k.action.target",
                "workers",
                "mape_k.action.outcome",
                "succeeded")
            .add();
      }
    }
  }

  @Test
  void anActionThatIsRepeatedForMinutesHasNoEffect() {
    act("a", cycle -> "restart");

    assertIncidents("futile-action (possible)");
    assertThat(sentence()).startsWith("a has repeated restart on workers for");
  }

  @Test
  void actionsThatTakeTurnsUndoEachOther() {
    act("a", cycle -> cycle / 2 % 2 == 0 ? "scale_up" : "scale_down");

    assertIncidents("flapping-action (possible)");
  }

  @Test
  void anEscalationARoutineAndDifferentChoicesOfNodesAreNoFaults() {
    act("a", cycle -> cycle < 30 ? List.of("reconnect", "restart", "replace").get(cycle / 10) : "");
    act("b", cycle -> cycle % 12 == 0 ? "compact" : "");
    act("c", cycle -> cycle < 15 ? "scale_down" : "");

    assertIncidents(null);
  }
}
