package io.meshspan.backend.metrics;

import io.meshspan.diagnosis.LiveDiagnosis;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.finding.Finding;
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
              for (BlindSpot.Reason reason : BlindSpot.Reason.values()) {
                if (reason.isCumulative()) {
                  series.call((double) diagnosis.coverage().count(reason), reason.label());
                }
              }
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
