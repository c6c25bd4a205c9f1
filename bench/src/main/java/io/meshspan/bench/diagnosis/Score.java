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

/** Compares findings with injected faults, over any number of runs. */
final class Score {
  private final Map<String, List<OptionalDouble>> delays = new TreeMap<>();
  private final List<String> remarks = new ArrayList<>();
  private int withoutEffect;
  private int findings;
  private int wrong;
  private int wrongWhileHealthy;
  private Duration healthy = Duration.ZERO;

  /** A finding is right if it names a fault, or is a consequence of one that does. */
  void add(String run, List<InjectedFault> faults, List<JsonNode> found, int nodes, Duration time) {
    Set<Long> right = new HashSet<>();
    for (InjectedFault fault : faults) {
      List<JsonNode> naming = found.stream().filter(each -> fault.isNamedBy(each, nodes)).toList();
      naming.forEach(each -> right.add(each.path("id").asLong()));
      if (!fault.hadEffect() && naming.isEmpty()) {
        withoutEffect++;
        continue;
      }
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
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown =
          right.addAll(
              found.stream()
                  .filter(each -> right.contains(each.path("cause").asLong()))
                  .map(each -> each.path("id").asLong())
                  .toList());
    }
    List<JsonNode> others =
        found.stream().filter(each -> !right.contains(each.path("id").asLong())).toList();
    others.forEach(
        each ->
            remarks.add(
                "other   %s %s %s: %s"
                    .formatted(
                        run,
                        each.path("foundAt").asText(),
                        each.path("kind").asText(),
                        each.path("sentence").asText())));
    findings += found.size();
    wrong += others.size();
    if (faults.isEmpty()) {
      healthy = healthy.plus(time);
      wrongWhileHealthy += others.size();
    }
  }

  /** The kinds with most misses come first. */
  String table() {
    List<String> lines = new ArrayList<>(remarks.stream().sorted().toList());
    lines.add("");
    lines.add("| kind | named | seconds, median | 9 of 10 |");
    lines.add("|---|---|---|---|");
    delays.entrySet().stream()
        .sorted(
            Comparator.comparingLong(
                each -> -each.getValue().stream().filter(OptionalDouble::isEmpty).count()))
        .forEach(each -> lines.add(row(each.getKey(), each.getValue())));
    lines.add(row("all", delays.values().stream().flatMap(List::stream).toList()));
    lines.add("");
    lines.add(
        "%d of %d findings name an injected fault or its consequence."
            .formatted(findings - wrong, findings));
    if (withoutEffect > 0) {
      lines.add("%d more faults met no operation, and had no effect.".formatted(withoutEffect));
    }
    if (!healthy.isZero()) {
      lines.add(
          "%d findings in %d minutes without faults."
              .formatted(wrongWhileHealthy, healthy.toMinutes()));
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
