package io.meshspan.backend.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads values from metric snapshots. */
final class MetricsReader {
  private final List<MetricSnapshot> metrics;

  MetricsReader(List<MetricSnapshot> metrics) {
    this.metrics = metrics;
  }

  /** The values of a counter by its label values, in the order of the label names. */
  Map<String, Double> counter(String name) {
    Map<String, Double> values = new TreeMap<>();
    metric(name)
        .getDataPoints()
        .forEach(
            point ->
                values.put(
                    point.getLabels().stream()
                        .map(Label::getValue)
                        .collect(Collectors.joining(" ")),
                    ((CounterDataPointSnapshot) point).getValue()));
    return values;
  }

  /** The only series of a histogram. */
  HistogramDataPointSnapshot histogram(String name) {
    return (HistogramDataPointSnapshot) metric(name).getDataPoints().get(0);
  }

  private MetricSnapshot metric(String name) {
    return metrics.stream()
        .filter(each -> each.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
