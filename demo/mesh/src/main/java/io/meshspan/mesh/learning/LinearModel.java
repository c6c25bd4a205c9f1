package io.meshspan.mesh.learning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A linear model. Immutable.
 *
 * @param weights one for each input
 */
public record LinearModel(Vector weights) {
  /** Errors are clipped to this, so that one outlier cannot dominate. */
  private static final double MAX_ERROR = 3;

  private static final double MIN_ENERGY = 1e-3;

  /** A model that predicts 0. */
  public static LinearModel untrained(int inputs) {
    return new LinearModel(Vector.zeros(inputs));
  }

  public double predict(Vector input) {
    return weights.dot(input);
  }

  /**
   * The model after one pass over the examples: least squares by stochastic gradient descent, with
   * each step divided by the energy of its input (normalized LMS; Haykin, Adaptive Filter Theory,
   * ch. 7), so that it cannot diverge.
   *
   * @param rate share of the error that a step removes, more than 0 and less than 2
   * @param seed for the order of the examples
   */
  public LinearModel trainEpoch(List<TrainingExample> examples, double rate, long seed) {
    List<TrainingExample> order = new ArrayList<>(examples);
    Collections.shuffle(order, new Random(seed));
    Vector trained = weights;
    for (TrainingExample example : order) {
      Vector input = example.input();
      double error = example.target() - trained.dot(input);
      trained = trained.plus(rate * clipped(error) / (MIN_ENERGY + input.dot(input)), input);
    }
    return new LinearModel(trained);
  }

  private static double clipped(double error) {
    return Math.max(-MAX_ERROR, Math.min(MAX_ERROR, error));
  }

  /** The mean squared error, with clipped errors; 0 if there are no examples. */
  public double loss(List<TrainingExample> examples) {
    return examples.stream()
        .mapToDouble(example -> clipped(predict(example.input()) - example.target()))
        .map(error -> error * error)
        .average()
        .orElse(0);
  }

  /** The share of correct predictions, 0 to 1; 0 if there are no examples. */
  public double accuracy(List<TrainingExample> examples) {
    return examples.stream()
        .mapToDouble(example -> example.isCorrect(predict(example.input())) ? 1 : 0)
        .average()
        .orElse(0);
  }
}
