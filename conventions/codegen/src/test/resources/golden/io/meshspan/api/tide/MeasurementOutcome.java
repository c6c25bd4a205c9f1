// Generated from registry/tide.yaml:46.
// Change that file, not this one.
package io.meshspan.api.tide;

import io.meshspan.api.core.WireValue;
import java.util.Optional;

/**
 * How the measurement ended.
 *
 * <p>Values of {@code tide.measurement.outcome}.
 */
public enum MeasurementOutcome implements WireValue {
  /** A level was found. */
  MEASURED("measured"),
  /** The waves were too high for one. */
  TOO_ROUGH("too_rough");

  private final String wireValue;

  MeasurementOutcome(String wireValue) {
    this.wireValue = wireValue;
  }

  @Override
  public String wireValue() {
    return wireValue;
  }

  /** Returns the constant with this attribute value, if any. */
  public static Optional<MeasurementOutcome> of(String wireValue) {
    for (MeasurementOutcome value : values()) {
      if (value.wireValue.equals(wireValue)) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }
}
