package io.meshspan.agent.evidence.resource;

import io.meshspan.api.runtime.ShortageScope;
import io.meshspan.api.runtime.ShortageSign;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * One measurement of a resource, every {@code period} seconds. What is unknown is NaN.
 *
 * @param floor the least rate that counts; of a level, the share of the limit where growth counts
 * @param amount a level, or else a total of work, of seconds of waiting, or of errors
 * @param isFresh asked before each reading: whether the amount was determined since the last one
 */
record Probe(
    String resource,
    ShortageSign sign,
    ShortageScope scope,
    int period,
    double floor,
    DoubleSupplier amount,
    DoubleSupplier limit,
    BooleanSupplier isFresh) {
  static final DoubleSupplier NONE = () -> Double.NaN;

  /** A probe whose amount is always current. */
  Probe(
      String resource,
      ShortageSign sign,
      ShortageScope scope,
      int period,
      double floor,
      DoubleSupplier amount,
      DoubleSupplier limit) {
    this(resource, sign, scope, period, floor, amount, limit, () -> true);
  }

  boolean isWork() {
    return sign == ShortageSign.USE && floor > 1;
  }
}
