package io.meshspan.query.services;

/**
 * The share of the stored spans that a result is based on.
 *
 * @param readShare from 0 to 1; below 1, figures are estimates from a sample of the whole range
 * @param isPartial whether any figure is an estimate, or a list was truncated
 */
public record Precision(double readShare, boolean isPartial) {
  Precision cutIf(boolean isCut) {
    return new Precision(readShare, isPartial || isCut);
  }
}
