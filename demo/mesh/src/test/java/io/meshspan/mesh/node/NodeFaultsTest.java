package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.dao.VoteChoice;
import io.meshspan.mesh.dao.Parameter;
import io.meshspan.mesh.dao.ParameterChange;
import io.meshspan.mesh.dao.VotingPolicy;
import io.meshspan.mesh.federation.GlobalModel;
import io.meshspan.mesh.learning.Learner;
import io.meshspan.mesh.learning.ModelEvaluation;
import io.meshspan.mesh.learning.TrainedModel;
import io.meshspan.mesh.learning.Vector;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What is wrong only while it is ordered. */
class NodeFaultsTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final NodeFaults faults = new NodeFaults();

  private void order(String order) {
    faults.apply(NodeFaultCommand.parse(order).orElseThrow());
  }

  @Test
  void aBlockedCallerContinuesWhenTheFaultEnds() {
    faults.block(NodeFault.STALL, LONG); // nothing is wrong
    order("FAULT stall begin");
    CompletableFuture<Void> held =
        CompletableFuture.runAsync(() -> faults.block(NodeFault.STALL, LONG));
    faults.block(NodeFault.STALL, Duration.ofMillis(50));
    assertThat(held).as("whose time is not up").isNotDone();
    order("FAULT stall end");
    await().until(held::isDone);
  }

  @Test
  void onlyAnOperationThatMeetsAnActiveFaultIsReportedAsAHit() {
    List<NodeFault> hits = new ArrayList<>();
    faults.onHit(hits::add);
    order("FAULT poison begin");
    order("FAULT revert begin");

    assertThat(faults.isOn(NodeFault.REVERT)).isTrue();
    assertThat(faults.hits(NodeFault.OUT_OF_GAS)).isFalse();
    assertThat(faults.hits(NodeFault.POISON)).isTrue();
    assertThat(hits).containsExactly(NodeFault.POISON);
  }

  @Test
  void aMemberThatMissesVotesProposesOncePerFault() {
    VotingPolicy voter = new FaultyVoter(new Willing(), faults);
    Instant before = Instant.now().minusSeconds(1);
    assertThat(voter.participates()).isTrue();
    assertThat(voter.proposesNow(before)).isFalse();
    order("FAULT missed-quorum begin");
    assertThat(voter.participates()).isFalse();
    assertThat(voter.proposesNow(before)).isTrue();
    assertThat(voter.proposesNow(Instant.now().plusSeconds(1))).as("proposed since").isFalse();
    order("FAULT missed-quorum end");
    assertThat(voter.participates()).isTrue();
    assertThat(voter.proposesNow(before)).isFalse();
  }

  private static final class Willing implements VotingPolicy {
    @Override
    public VoteChoice choose(ParameterChange change) {
      return VoteChoice.FOR;
    }

    @Override
    public ParameterChange nextProposal(long number, Map<Parameter, Long> inForce) {
      return new ParameterChange(Parameter.LOSS_WEIGHT, number);
    }
  }

  @Test
  void aPoisonedModelIsValidButFarFromTheTrainedOne() {
    Learner learner = new FaultyLearner(new Doubling(), faults);
    Vector weights = Vector.of(0.5, -1);
    assertThat(trained(learner, weights)).isEqualTo(Vector.of(1, -2));
    order("FAULT poison begin");
    Vector poisoned = trained(learner, weights);
    assertThat(poisoned.distanceTo(Vector.of(1, -2))).isGreaterThan(10);
    assertThat(new GlobalModel(1, poisoned).weights()).as("not refused").isEqualTo(poisoned);
    order("FAULT poison end");
    assertThat(trained(learner, weights)).isEqualTo(Vector.of(1, -2));
  }

  @Test
  void aStaleClientStartsFromItsLastModelUntilTheFaultEnds() {
    Learner learner = new FaultyLearner(new Doubling(), faults);
    assertThat(learner.startingWeights(Vector.of(1, 1))).isEqualTo(Vector.of(1, 1));
    order("FAULT stale-model begin");
    assertThat(learner.startingWeights(Vector.of(2, 2))).isEqualTo(Vector.of(1, 1));
    order("FAULT stale-model end");
    assertThat(learner.startingWeights(Vector.of(3, 3))).isEqualTo(Vector.of(3, 3));
  }

  @Test
  void contendedTrainingIsBlockedByTheCheckpointThread() {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    faults.onHit(fault -> seen.join());
    order("FAULT lock-contention begin");
    Learner learner = new FaultyLearner(new Doubling(), faults);
    Thread training = new Thread(() -> trained(learner, Vector.of(1, 1)));
    training.start();

    try {
      await()
          .atMost(LONG)
          .until(
              () ->
                  "model-checkpoint"
                      .equals(
                          ManagementFactory.getThreadMXBean()
                              .getThreadInfo(training.getId())
                              .getLockOwnerName()));
    } finally {
      seen.complete(null);
      order("FAULT lock-contention end");
    }

    await().atMost(LONG).until(() -> !training.isAlive());
  }

  private static Vector trained(Learner learner, Vector weights) {
    return learner.train(weights, 1).orElseThrow().weights();
  }

  private static final class Doubling implements Learner {
    @Override
    public Vector initialWeights() {
      return Vector.zeros(2);
    }

    @Override
    public Optional<TrainedModel> train(Vector weights, long round) {
      return Optional.of(new TrainedModel(weights.plus(1, weights), 20, 1, 0.1));
    }

    @Override
    public Optional<ModelEvaluation> evaluate(Vector weights, String version) {
      return Optional.empty();
    }

    @Override
    public Optional<ModelEvaluation> adopt(Vector weights, String version) {
      return Optional.empty();
    }
  }
}
