package io.meshspan.mesh.learning;

/**
 * An input and the value that a model should predict for it.
 *
 * @param tolerance how far a correct prediction may be from the target, 0 or more
 */
public record TrainingExample(Vector input, double target, double tolerance) {
  public TrainingExample {
    if (!Double.isFinite(target) || !Double.isFinite(input.maxMagnitude()) || !(tolerance >= 0)) {
      throw new IllegalArgumentException(
          "invalid example: " + input + " -> " + target + " ±" + tolerance);
    }
  }

  boolean isCorrect(double answer) {
    return Math.abs(answer - target) <= tolerance;
  }
}
