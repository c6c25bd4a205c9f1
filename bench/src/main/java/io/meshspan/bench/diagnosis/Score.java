package io.meshspan.bench.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares findings with injected faults, over any number of runs.
 *
 * <p>A <em>cause</em> is a finding that the diagnosis does not attribute to another one; all others
 * are <em>consequences</em>. Only a cause can name a fault. A fault without effect is left out,
 * named or not, and so are the findings about it.
 */
final class Score {
  private final Map<String, List<OptionalDouble>> delays = new TreeMap<>();
  private final List<String> remarks = new ArrayList<>();
  private final Map<String, int[]> rightAndAllByConfidence = new TreeMap<>();
  private int faultsWithoutEffect;
  private int findingsLeftOut;
  private int causes;
  private int rightCauses;
  private int consequences;
  private int consequencesOfRightCauses;
  private int findingsWhileHealthy;
  private Duration healthy = Duration.ZERO;

  void add(String run, List<InjectedFault> faults, List<JsonNode> found, int nodes, Duration time) {
    Set<Long> right = new HashSet<>();
    Set<Long> leftOut = new HashSet<>();
    for (InjectedFault fault : faults) {
      List<JsonNode> naming =
          found.stream().filter(each -> isCause(each) && fault.isNamedBy(each, nodes)).toList();
      naming.forEach(each -> (fault.hadEffect() ? right : leftOut).add(id(each)));
      if (fault.hadEffect()) {
        addFault(run, fault, naming);
      } else {
        faultsWithoutEffect++;
      }
    }
    addConsequences(right, found);
    addConsequences(leftOut, found);
    for (JsonNode finding : found) {
      if (leftOut.contains(id(finding)) && !right.contains(id(finding))) {
        findingsLeftOut++;
      } else {
        addFinding(run, finding, right.contains(id(finding)));
      }
    }
    if (faults.isEmpty()) {
      healthy = healthy.plus(time);
      findingsWhileHealthy += found.size();
    }
  }

  private void addFault(String run, InjectedFault fault, List<JsonNode> naming) {
    OptionalDouble delay =
        naming.stream()
            .map(each -> Instant.parse(each.path("foundAt").asText()))
            .mapToDouble(at -> Math.max(0, Duration.between(fault.begin(), at).toMillis() / 1e3))
            .min();
    delays.computeIfAbsent(fault.kind(), any -> new ArrayList<>()).add(delay);
    if (delay.isEmpty()) {
      remarks.add(
          "missed  %s %s %s %s"
              .formatted(
                  run,
                  fault.begin().truncatedTo(ChronoUnit.SECONDS),
                  fault.kind(),
                  fault.target()));
    }
  }

  private void addFinding(String run, JsonNode finding, boolean isRight) {
    if (isCause(finding)) {
      causes++;
      int[] counts =
          rightAndAllByConfidence.computeIfAbsent(
              finding.path("confidence").asText(), any -> new int[2]);
      counts[0] += isRight ? 1 : 0;
      counts[1]++;
      rightCauses += isRight ? 1 : 0;
    } else {
      consequences++;
      consequencesOfRightCauses += isRight ? 1 : 0;
    }
    if (!isRight) {
      remarks.add(
          "other   %s %s %s (%s): %s"
              .formatted(
                  run,
                  finding.path("foundAt").asText(),
                  finding.path("kind").asText(),
                  finding.path("confidence").asText() + (isCause(finding) ? "" : ", consequence"),
                  finding.path("sentence").asText()));
    }
  }

  /** Adds the ids of the findings that follow from those in the set, directly or not. */
  private static void addConsequences(Set<Long> ids, List<JsonNode> found) {
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown =
          ids.addAll(
              found.stream()
                  .filter(each -> !isCause(each) && ids.contains(each.path("cause").asLong()))
                  .map(Score::id)
                  .toList());
    }
  }

  private static boolean isCause(JsonNode finding) {
    return !finding.hasNonNull("cause");
  }

  private static long id(JsonNode finding) {
    return finding.path("id").asLong();
  }

  /** The kinds with most misses come first. */
  String table() {
    List<String> lines = new ArrayList<>(remarks.stream().sorted().toList());
    lines.add("");
    lines.add("| kind | named as cause | seconds, p50 | p90 |");
    lines.add("|---|---|---|---|");
    delays.entrySet().stream()
        .sorted(
            Comparator.comparingLong(
                each -> -each.getValue().stream().filter(OptionalDouble::isEmpty).count()))
        .forEach(each -> lines.add(row(each.getKey(), each.getValue())));
    for (Detection detection : Detection.values()) {
      lines.add(
          row(
              "all " + detection.text(),
              delays.entrySet().stream()
                  .filter(each -> Detection.of(each.getKey()) == detection)
                  .flatMap(each -> each.getValue().stream())
                  .toList()));
    }
    lines.add(row("all", delays.values().stream().flatMap(List::stream).toList()));
    lines.add("");
    lines.add("Causes that name an injected fault: %d of %d".formatted(rightCauses, causes));
    rightAndAllByConfidence.forEach(
        (word, counts) -> lines.add("  %s: %d of %d".formatted(word, counts[0], counts[1])));
    lines.add(
        "Consequences that the diagnosis attributes to such a cause: %d of %d"
            .formatted(consequencesOfRightCauses, consequences));
    lines.add(
        "Faults without effect, left out: %d; findings about them, left out: %d"
            .formatted(faultsWithoutEffect, findingsLeftOut));
    if (!healthy.isZero()) {
      lines.add(
          "Findings in %d minutes without faults: %d"
              .formatted(healthy.toMinutes(), findingsWhileHealthy));
    }
    return String.join(System.lineSeparator(), lines);
  }

  private static String row(String kind, List<OptionalDouble> faults) {
    double[] named = faults.stream().flatMapToDouble(OptionalDouble::stream).sorted().toArray();
    return "| %s | %d of %d | %s | %s |"
        .formatted(kind, named.length, faults.size(), quantile(named, 0.5), quantile(named, 0.9));
  }

  private static String quantile(double[] sorted, double share) {
    return sorted.length == 0
        ? "–"
        : String.format(Locale.ROOT, "%.1f", sorted[(int) Math.ceil(share * sorted.length) - 1]);
  }
}
