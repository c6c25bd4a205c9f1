package io.meshspan.query.services;

/**
 * How much of the stored spans an answer rests on.
 *
 * @param readShare from 0 to 1; below 1, figures are estimates from a sample of the whole range
 * @param isPartial whether any figure is an estimate, or a list was cut
 */
public record Precision(double readShare, boolean isPartial) {
  Precision cutIf(boolean isCut) {
    return new Precision(readShare, isPartial || isCut);
  }
}
