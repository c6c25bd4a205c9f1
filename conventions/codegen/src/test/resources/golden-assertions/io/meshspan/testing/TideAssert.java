// Generated from registry/tide.yaml:3.
// Change that file, not this one.
package io.meshspan.testing;

import io.meshspan.api.tide.MeasurementOutcome;
import io.meshspan.api.tide.TideAttributes;
import io.opentelemetry.api.common.Attributes;
import java.util.List;

/** Assertions on spans: Tide gauges. */
public final class TideAssert {
  private final SpansAssert spans;

  TideAssert(SpansAssert spans) {
    this.spans = spans;
  }

  /**
   * Asserts that a {@code tide.measure} span was recorded.
   *
   * <p>Takes readings and makes one level of them.
   */
  public MeasurementAssert measurement() {
    return new MeasurementAssert(spans);
  }

  /** Asserts that no {@code tide.measure} span was recorded. */
  public void noMeasurement() {
    spans.hasNoSpan("tide.measure");
  }

  /** Assertions that must all hold for the same {@code tide.measure} span. */
  public static final class MeasurementAssert extends SpanAssert<MeasurementAssert> {
    private MeasurementAssert(SpansAssert spans) {
      super(spans, "tide.measure");
    }

    /**
     * The station that measures.
     *
     * <p>{@code tide.station.id}; for example {@code cuxhaven}. Sensitive: can identify a person.
     */
    public MeasurementAssert hasStationId(String stationId) {
      return hasAttribute(TideAttributes.TIDE_STATION_ID, stationId);
    }

    /**
     * How many readings the level is the mean of.
     *
     * <p>{@code tide.readings.count}, unit {@code {reading}}, 1 or more; for example {@code 60}.
     */
    public MeasurementAssert hasReadingsCount(long readingsCount) {
      return hasAttribute(TideAttributes.TIDE_READINGS_COUNT, readingsCount);
    }

    /**
     * Water level above the station's zero &amp; no lower than -20 "metres".
     *
     * <p>{@code tide.level}, unit {@code m}, from -20 to 20; for example {@code 4.21} or {@code
     * 3.0}.
     */
    public MeasurementAssert hasLevel(double level) {
      return hasAttribute(TideAttributes.TIDE_LEVEL, level);
    }

    /**
     * The sensors that took part.
     *
     * <p>{@code tide.sensors}; for example {@code radar, float}.
     */
    public MeasurementAssert hasSensors(List<String> sensors) {
      return hasAttribute(TideAttributes.TIDE_SENSORS, sensors);
    }

    /**
     * Whether the station was calibrated this year.
     *
     * <p>{@code tide.calibrated}; for example {@code true}.
     */
    public MeasurementAssert hasCalibrated(boolean calibrated) {
      return hasAttribute(TideAttributes.TIDE_CALIBRATED, calibrated);
    }

    /**
     * How the measurement ended.
     *
     * <p>{@code tide.measurement.outcome}; for example {@code measured}.
     */
    public MeasurementAssert hasOutcome(MeasurementOutcome outcome) {
      return hasAttribute(TideAttributes.TIDE_MEASUREMENT_OUTCOME, outcome.wireValue());
    }

    /**
     * Somebody was called.
     *
     * <p>Asserts that it has the event {@code tide.alarm} with these values.
     */
    public MeasurementAssert hasAlarm(String reason, double level, MeasurementOutcome outcome) {
      return hasEvent(
          "tide.alarm",
          Attributes.builder()
              .put(TideAttributes.TIDE_ALARM_REASON, reason)
              .put(TideAttributes.TIDE_LEVEL, level)
              .put(TideAttributes.TIDE_MEASUREMENT_OUTCOME, outcome.wireValue())
              .build());
    }
  }
}
