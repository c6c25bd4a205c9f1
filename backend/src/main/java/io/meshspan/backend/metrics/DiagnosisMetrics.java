package io.meshspan.backend.metrics;

import io.meshspan.backend.diagnosis.LiveDiagnosis;
import io.meshspan.backend.diagnosis.finding.Finding;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Metrics of the diagnosis. */
final class DiagnosisMetrics {
  private DiagnosisMetrics() {}

  static void register(LiveDiagnosis diagnosis, PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("meshspan_findings")
        .help("Open findings that no other open finding explains.")
        .labelNames("kind", "confidence")
        .callback(
            series ->
                countCauses(diagnosis.findings())
                    .forEach(
                        (labels, count) ->
                            series.call(count.doubleValue(), labels.toArray(String[]::new))))
        .register(registry);
    CounterWithCallback.builder()
        .name("meshspan_diagnosis_skipped")
        .help("Spans and reports beyond the limits of the diagnosis, and its own failures.")
        .labelNames("reason")
        .callback(
            series -> {
              LiveDiagnosis.Skipped skipped = diagnosis.skipped();
              series.call((double) skipped.spans(), "too_many_nodes");
              series.call((double) skipped.reports(), "too_many_findings");
              series.call((double) skipped.failures(), "failure");
            })
        .register(registry);
  }

  private static Map<List<String>, Long> countCauses(List<Finding> findings) {
    Set<Long> open =
        findings.stream().filter(Finding::isOpen).map(Finding::id).collect(Collectors.toSet());
    return findings.stream()
        .filter(each -> each.isOpen() && !open.contains(each.cause().orElse(0)))
        .map(each -> List.of(each.report().kind(), each.report().confidence().text()))
        .collect(Collectors.groupingBy(labels -> labels, Collectors.counting()));
  }
}
