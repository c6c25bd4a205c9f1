package io.meshspan.sdk;

import io.meshspan.sdk.export.ExporterHealth;
import io.meshspan.sdk.export.SpanPlace;
import io.meshspan.sdk.inflight.OpenSpans;
import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.slow.SlowSpans;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.LongCounterBuilder;
import io.opentelemetry.api.metrics.LongUpDownCounterBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;

/**
 * Span accounting as metrics, read on collection. Names follow OpenTelemetry's semantic conventions
 * for SDKs where those define one.
 */
final class PipelineMetrics {
  private static final AttributeKey<String> COMPONENT =
      AttributeKey.stringKey("otel.component.name");
  private static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");
  private static final AttributeKey<String> EXPORTER = AttributeKey.stringKey("meshspan.exporter");
  private static final AttributeKey<String> REASON = AttributeKey.stringKey("meshspan.reason");
  private static final List<SpanPlace> FAILED_EXPORTS =
      List.of(SpanPlace.REFUSED, SpanPlace.FAILED, SpanPlace.TOO_LARGE);
  private static final String SPANS = "{span}";

  private final Delivery delivery;
  private final OpenSpans openSpans;
  private final boolean isLiveCountedByEngine = engineCountsLiveSpans();
  private final ObservableLongMeasurement open;
  private final ObservableLongMeasurement exported;
  private final ObservableLongMeasurement dropped;
  private final ObservableLongMeasurement waiting;
  private final ObservableLongMeasurement spooled;
  private final ObservableLongMeasurement spoolBytes;

  private PipelineMetrics(Meter meter, Delivery delivery, OpenSpans openSpans) {
    this.delivery = delivery;
    this.openSpans = openSpans;
    open = gauge(meter, "otel.sdk.span.live", SPANS, "Open spans.");
    exported =
        counter(
            meter,
            "otel.sdk.exporter.span.exported",
            "Spans that the backend accepted or rejected.");
    dropped = counter(meter, "meshspan.exporter.span.dropped", "Spans that were lost.");
    waiting =
        gauge(meter, "otel.sdk.processor.span.queue.size", SPANS, "Spans in the exporter's queue.");
    spooled = gauge(meter, "meshspan.exporter.span.spooled", SPANS, "Spans in the spool on disk.");
    spoolBytes = gauge(meter, "meshspan.exporter.spool.size", "By", "Size of the spool on disk.");
  }

  static void add(MeterProvider meters, Delivery delivery, OpenSpans openSpans, SlowSpans slow) {
    Meter meter = meters.get("io.meshspan.sdk");
    var unusedCounter =
        meter
            .counterBuilder("meshspan.slow_span.sampler.limited")
            .setUnit("{round}")
            .setDescription("Rounds of the slow-span sampler in which a limit was reached.")
            .buildWithCallback(
                rounds ->
                    slow.forEachLimit(
                        (limit, count) -> rounds.record(count, Attributes.of(REASON, limit))));
    PipelineMetrics all = new PipelineMetrics(meter, delivery, openSpans);
    var unused =
        meter.batchCallback(
            all::read,
            all.open,
            all.exported,
            all.dropped,
            all.waiting,
            all.spooled,
            all.spoolBytes);
  }

  private static ObservableLongMeasurement counter(Meter meter, String name, String brief) {
    LongCounterBuilder builder = meter.counterBuilder(name);
    return builder.setUnit(SPANS).setDescription(brief).buildObserver();
  }

  private static ObservableLongMeasurement gauge(
      Meter meter, String name, String unit, String brief) {
    LongUpDownCounterBuilder builder = meter.upDownCounterBuilder(name);
    return builder.setUnit(unit).setDescription(brief).buildObserver();
  }

  /** OpenTelemetry's span engine reports live spans itself in this mode. */
  private static boolean engineCountsLiveSpans() {
    return Catalogue.named("otel.experimental.sdk.telemetry.version")
        .flatMap(Environment.ofThisProcess()::value)
        .filter("latest"::equalsIgnoreCase)
        .isPresent();
  }

  private void read() {
    if (!isLiveCountedByEngine) {
      open.record(openSpans.now(0).open());
    }
    for (ExporterHealth exporter : delivery.health()) {
      Attributes component = Attributes.of(COMPONENT, exporter.exporter());
      Attributes exporterName = Attributes.of(EXPORTER, exporter.exporter());
      exported.record(exporter.spans().exported(), component);
      for (SpanPlace failed : FAILED_EXPORTS) {
        exported.record(
            exporter.spans().at(failed),
            Attributes.of(COMPONENT, exporter.exporter(), ERROR_TYPE, failed.key()));
      }
      waiting.record(exporter.spans().at(SpanPlace.WAITING), component);
      spooled.record(exporter.spans().at(SpanPlace.SPOOLED), exporterName);
      spoolBytes.record(exporter.spoolBytes(), exporterName);
      // Zeros too: rate() misses the first increment of a series that starts later.
      for (SpanPlace place : SpanPlace.values()) {
        if (place.isLost()) {
          dropped.record(
              exporter.spans().at(place),
              Attributes.of(EXPORTER, exporter.exporter(), REASON, place.key()));
        }
      }
    }
  }
}
