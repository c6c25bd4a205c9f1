package io.meshspan.mesh.learning;

import java.util.Optional;

/** Trains and evaluates models with the examples of one node. Thread-safe. */
public interface Learner {
  /** The weights of a model that has not been trained. */
  Vector initialWeights();

  /** The weights that a round's training starts from. */
  default Vector startingWeights(Vector global) {
    return global;
  }

  /**
   * Trains a model on the current examples; empty if there are too few.
   *
   * @param round seed for the order of the examples
   */
  Optional<TrainedModel> train(Vector weights, long round);

  /** Evaluates a model on held-out examples; empty if there are too few. */
  Optional<ModelEvaluation> evaluate(Vector weights, String version);

  /** Starts to use a model, unless it performs worse than none. */
  Optional<ModelEvaluation> adopt(Vector weights, String version);
}
