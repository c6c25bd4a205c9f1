/**
 * Metrics of the backend and of received spans, for Prometheus.
 *
 * <p>Counters never decrease, whatever the store drops. The number of series is limited; spans
 * beyond the limit are counted in an overflow series. Spans are counted when they are received,
 * since the store drops them later.
 *
 * <p>Hot path: {@code SpanMetrics.record} and {@code ExemplarHistogram.record}, which see every
 * span.
 *
 * <p>Sources of names, labels, units and buckets: the OpenTelemetry Collector's span metrics
 * connector ({@code traces_span_metrics_*}, for Jaeger's Monitor tab) and the metrics generator of
 * Grafana Tempo ({@code traces_spanmetrics_*}, {@code traces_service_graph_*}).
 */
package io.meshspan.backend.metrics;
