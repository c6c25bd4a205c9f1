package io.meshspan.mesh.federation;

import io.meshspan.mesh.learning.Vector;
import java.util.Base64;

/**
 * The model that all nodes share.
 *
 * @param rounds number of rounds merged into it, 0 for the initial model
 * @param weights at least one, each at most {@link #MAX_WEIGHT}
 */
public record GlobalModel(long rounds, Vector weights) {
  /** Inputs are scaled to about 1, so training cannot result in larger weights. */
  static final double MAX_WEIGHT = 50;

  public GlobalModel {
    if (rounds < 0 || !isValid(weights)) {
      throw new IllegalArgumentException(
          "invalid model: rounds " + rounds + ", weights " + weights);
    }
  }

  static boolean isValid(Vector weights) {
    return weights.size() > 0 && weights.maxMagnitude() <= MAX_WEIGHT;
  }

  /** The rounds, and the weights in Base64, on one line. */
  public String text() {
    return rounds + " " + text(weights);
  }

  /**
   * Parses the result of {@link #text()}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static GlobalModel parse(String text) {
    String[] words = text.split(" ", -1);
    if (words.length != 2) {
      throw new IllegalArgumentException("a model must have rounds and weights, got " + text);
    }
    return new GlobalModel(Long.parseLong(words[0]), weights(words[1]));
  }

  static String text(Vector weights) {
    return Base64.getEncoder().encodeToString(weights.toBytes());
  }

  static Vector weights(String text) {
    return Vector.fromBytes(Base64.getDecoder().decode(text));
  }
}
