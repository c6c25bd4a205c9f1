// Generated from registry/tide.yaml:3.
// Change that file, not this one.
package io.meshspan.api.catalog;

import io.opentelemetry.api.trace.SpanKind;
import java.util.List;

/** Descriptions of spans: Tide gauges. */
final class TideCatalog {
  private TideCatalog() {}

  static List<SpanDescription> spans() {
    return List.of(measurement());
  }

  private static SpanDescription measurement() {
    return new SpanDescription(
        "tide.measure",
        "tide",
        "tide",
        "measurement",
        "Takes readings and makes one level of them.",
        List.of(SpanKind.INTERNAL, SpanKind.CLIENT),
        List.of(
            TideAttributeCatalog.meshNodeIdAs("nodeId"),
            TideAttributeCatalog.tideStationIdAs("stationId"),
            TideAttributeCatalog.tideReadingsCountAs("readingsCount")),
        List.of(
            TideAttributeCatalog.tideLevelAs("level"),
            TideAttributeCatalog.tideSensorsAs("sensors"),
            TideAttributeCatalog.tideCalibratedAs("calibrated"),
            TideAttributeCatalog.tideMeasurementOutcomeAs("outcome")),
        List.of(
            new EventDescription(
                "tide.alarm",
                "alarm",
                List.of(
                    TideAttributeCatalog.tideAlarmReasonAs("reason"),
                    TideAttributeCatalog.tideLevelAs("level"),
                    TideAttributeCatalog.tideMeasurementOutcomeAs("outcome")))));
  }
}
