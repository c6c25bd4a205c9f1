package io.meshspan.mesh.learning;

import java.util.List;

/**
 * The result of evaluating a model on held-out examples, compared with using no model.
 *
 * @param examples their number, 1 or more
 * @param accuracy share of correct predictions, 0 to 1
 * @param loss mean squared error
 * @param baselineAccuracy the accuracy without a model
 * @param baselineLoss the loss without a model
 */
public record ModelEvaluation(
    int examples, double accuracy, double loss, double baselineAccuracy, double baselineLoss) {
  /** Evaluates a model on one or more examples. */
  static ModelEvaluation of(LinearModel model, List<TrainingExample> heldOut) {
    LinearModel none = LinearModel.untrained(model.weights().size());
    return new ModelEvaluation(
        heldOut.size(),
        model.accuracy(heldOut),
        model.loss(heldOut),
        none.accuracy(heldOut),
        none.loss(heldOut));
  }

  public boolean beatsBaseline() {
    return loss <= baselineLoss;
  }
}
