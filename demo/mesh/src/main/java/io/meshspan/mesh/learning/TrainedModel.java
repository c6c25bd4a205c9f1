package io.meshspan.mesh.learning;

/**
 * The result of training on one node.
 *
 * @param examples number of training examples, 1 or more
 * @param epochs number of passes over them
 * @param loss mean squared error after the last pass
 */
public record TrainedModel(Vector weights, int examples, int epochs, double loss) {}
