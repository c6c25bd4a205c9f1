package io.meshspan.mesh.node;

import io.meshspan.mesh.learning.Learner;
import io.meshspan.mesh.learning.ModelEvaluation;
import io.meshspan.mesh.learning.TrainedModel;
import io.meshspan.mesh.learning.Vector;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Fault injection: a learner that is slow, or that poisons its models. */
record FaultyLearner(Learner learner, NodeFaults faults) implements Learner {
  /** Longer than the 4 s that an aggregator waits. */
  private static final Duration DELAY = Duration.ofSeconds(6);

  /** Far from a trained model's weights, which are about 1, but within the valid range. */
  private static final double POISON = 10;

  @Override
  public Optional<TrainedModel> train(Vector weights, long round) {
    Optional<TrainedModel> trained = learner.train(weights, round);
    faults.block(NodeFault.STRAGGLER, DELAY);
    return trained.map(model -> faults.hits(NodeFault.POISON) ? poisoned(model) : model);
  }

  private static TrainedModel poisoned(TrainedModel model) {
    double[] poison = new double[model.weights().size()];
    Arrays.fill(poison, POISON);
    Vector weights = model.weights().plus(1, Vector.of(poison));
    return new TrainedModel(weights, model.examples(), model.epochs(), model.loss());
  }

  @Override
  public Vector initialWeights() {
    return learner.initialWeights();
  }

  @Override
  public Optional<ModelEvaluation> evaluate(Vector weights, String version) {
    return learner.evaluate(weights, version);
  }

  @Override
  public Optional<ModelEvaluation> adopt(Vector weights, String version) {
    return learner.adopt(weights, version);
  }
}
