package io.meshspan.backend.metrics;

import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Counts and durations of spans by service, operation, kind and outcome, exported under the names
 * of both the Collector's connector and Tempo's metrics generator. Thread-safe.
 */
final class SpanMetrics {
  private final BoundedSeries<SpanRollups.Key, ExemplarHistogram> series;
  final OperationNames operations = new OperationNames();
  private final List<Family> families =
      List.of(
          new Family(
              "traces_span_metrics_calls",
              new HistogramFamily(
                  new MetricMetadata(
                      "traces_span_metrics_duration_milliseconds",
                      "Duration of spans, as the OpenTelemetry Collector's connector counts."),
                  1_000_000,
                  HistogramBounds.COUNTED,
                  HistogramBounds.CONNECTOR,
                  exemplar ->
                      Labels.of(
                          "span_id", exemplar.span().hex(), "trace_id", exemplar.trace().hex())),
              key -> labels("service_name", key),
              Labels.of("otel_metric_overflow", "true")),
          new Family(
              "traces_spanmetrics_calls",
              new HistogramFamily(
                  new MetricMetadata(
                      "traces_spanmetrics_latency",
                      "Duration of spans in seconds, as Tempo's metrics generator counts."),
                  1_000_000_000,
                  HistogramBounds.COUNTED,
                  HistogramBounds.GENERATOR,
                  exemplar -> Labels.of("traceID", exemplar.trace().hex())),
              key -> labels("service", key),
              Labels.of("metric_overflow", "true")));

  SpanMetrics(int maxSeries) {
    this.series =
        new BoundedSeries<>(maxSeries, () -> new ExemplarHistogram(HistogramBounds.COUNTED));
  }

  /** The names of one exporter. */
  private record Family(
      String calls,
      HistogramFamily durations,
      Function<SpanRollups.Key, Labels> labels,
      Labels overflow) {}

  private static Labels labels(String service, SpanRollups.Key key) {
    return Labels.of(
        service,
        key.service(),
        "span_name",
        key.name(),
        "span_kind",
        "SPAN_KIND_" + key.kind().name(),
        "status_code",
        "STATUS_CODE_" + key.status().name());
  }

  void record(List<Span> batch, long receivedMillis) {
    for (Span span : batch) {
      SpanRollups.Key key =
          new SpanRollups.Key(
              LabelValues.truncate(span.service()),
              LabelValues.truncate(operations.of(span)),
              span.kind(),
              SpanOutcome.isFailure(span)
                  ? Status.Code.ERROR
                  : span.failed() ? Status.Code.UNSET : span.status().code());
      series
          .get(key)
          .record(span.durationNanos(), span.traceId(), span.spanId().bits(), receivedMillis);
    }
  }

  /** Spans in the overflow series. */
  long overflowed() {
    return series.overflow().copy().count();
  }

  List<MetricSnapshot> snapshots(Predicate<TraceId> isStored) {
    List<Row> rows = new ArrayList<>();
    series.forEach((key, durations) -> rows.add(new Row(key, durations.copy())));
    ExemplarHistogram overflow = series.overflow().copy();
    List<MetricSnapshot> snapshots = new ArrayList<>();
    for (Family family : families) {
      List<CounterDataPointSnapshot> calls = new ArrayList<>();
      List<HistogramDataPointSnapshot> durations = new ArrayList<>();
      for (Row row : rows) {
        Labels labels = family.labels().apply(row.key());
        calls.add(new CounterDataPointSnapshot(row.copy().count(), labels, null, 0));
        durations.add(family.durations().series(labels, row.copy(), isStored));
      }
      if (overflow.count() > 0) {
        calls.add(new CounterDataPointSnapshot(overflow.count(), family.overflow(), null, 0));
        durations.add(family.durations().series(family.overflow(), overflow, isStored));
      }
      snapshots.add(
          new CounterSnapshot(
              new MetricMetadata(family.calls(), "Received spans by service, name and status."),
              calls));
      snapshots.add(family.durations().snapshot(durations));
    }
    return snapshots;
  }

  private record Row(SpanRollups.Key key, ExemplarHistogram copy) {}
}
