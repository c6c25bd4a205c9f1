package io.meshspan.bench.cassandra;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the findings of a run with its faults.
 *
 * @param confidences by the id of a finding, those that it has had, in their order
 */
record TrialScore(List<Trial> trials, List<JsonNode> findings, Map<Long, Set<String>> confidences) {
  /** Markdown. */
  String text() {
    List<String> lines = new ArrayList<>();
    if (!trials.isEmpty()) {
      lines.add("| fault | must be reported as | named after | confidence |");
      lines.add("|---|---|---|---|");
      trials.forEach(trial -> lines.add(row(trial)));
      lines.add("");
      lines.add(totals());
    }
    List<JsonNode> others =
        findings.stream()
            .filter(finding -> trials.stream().noneMatch(trial -> trial.isNamedBy(finding)))
            .sorted(Comparator.comparing(Trial::foundAt))
            .toList();
    lines.add((trials.isEmpty() ? "Findings: " : "Other findings: ") + others.size());
    others.forEach(finding -> lines.add(describe(finding)));
    return String.join("\n", lines);
  }

  String row(Trial trial) {
    OptionalDouble delay = trial.delay(findings);
    return "| %s | %s | %s | %s |"
        .formatted(
            trial.fault(),
            trial.expected().stream().map(Object::toString).collect(Collectors.joining(", ")),
            delay.isPresent() ? seconds(delay.getAsDouble()) : "MISSED",
            findings.stream()
                .filter(trial::isNamedBy)
                .map(this::confidence)
                .distinct()
                .collect(Collectors.joining("; ")));
  }

  private String totals() {
    double[] delays =
        trials.stream().flatMapToDouble(trial -> trial.delay(findings).stream()).sorted().toArray();
    int named = delays.length;
    return "Named: %d of %d. Within 10 s: %d. Median of those named: %s."
        .formatted(
            named,
            trials.size(),
            Arrays.stream(delays).filter(delay -> delay <= 10).count(),
            named == 0 ? "none" : seconds((delays[(named - 1) / 2] + delays[named / 2]) / 2));
  }

  private String describe(JsonNode finding) {
    Instant at = Trial.foundAt(finding);
    String context =
        trials.stream()
            .filter(trial -> !trial.start().isAfter(at))
            .reduce((earlier, later) -> later)
            .map(trial -> (at.isAfter(trial.end()) ? " after " : " during ") + trial.fault())
            .orElse("");
    return "* %s%s: %s %s (%s): %s"
        .formatted(
            at.truncatedTo(ChronoUnit.SECONDS),
            context,
            finding.path("kind").asText(),
            ExpectedFinding.subjectsOf(finding),
            confidence(finding),
            finding.path("sentence").asText());
  }

  private String confidence(JsonNode finding) {
    return String.join(", then ", confidences.get(finding.path("id").asLong()))
        + (finding.hasNonNull("cause") ? ", consequence" : "")
        + (finding.path("withdrawn").asBoolean() ? ", withdrawn" : "");
  }

  private static String seconds(double value) {
    return String.format(Locale.ROOT, "%.1f s", value);
  }
}
