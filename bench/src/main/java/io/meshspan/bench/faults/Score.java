package io.meshspan.bench.faults;

import static java.util.Collections.frequency;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares findings with injected faults, over any number of runs.
 *
 * <p>A fault fired an <em>alert</em>, was named only by a <em>hint</em>, or was <em>missed</em>. A
 * finding is <em>false</em> unless it names a fault, or is attributed to a finding that does.
 */
public final class Score {
  private enum Verdict {
    RIGHT,
    REPEATED,
    CONSEQUENCE,
    LEFT_OUT,
    FALSE_ALERT,
    FALSE_HINT
  }

  private record Outcome(List<String> rows, OptionalDouble named, OptionalDouble alerted) {}

  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<Verdict> verdicts = new ArrayList<>();
  private final Map<String, List<Boolean>> rightByConfidence = new TreeMap<>();
  private final List<String> details = new ArrayList<>();
  private int faultsWithoutEffect;
  private int findingsWhileHealthy;
  private Duration healthy = Duration.ZERO;
  private boolean isEstimate;

  /** Adds a run. Findings from outside of its timetable do not count. */
  public void add(String run, Timetable timetable, List<ReportedFinding> reported) {
    List<ReportedFinding> findings =
        reported.stream().filter(each -> timetable.covers(each.foundAt())).toList();
    for (InjectedFault fault : timetable.faults()) {
      OptionalDouble named = fault.namedAfter(findings);
      OptionalDouble alerted = fault.alertedAfter(findings);
      outcomes.add(new Outcome(fault.rows(), named, alerted));
      String result = alerted.isPresent() ? "ALERT" : named.isPresent() ? "HINT" : "MISSED";
      details.add(
          "%-11s %s %s %s: %s"
              .formatted(result, run, fault.start(), fault.rows().get(0), fault.expected()));
    }
    for (ReportedFinding finding : findings) {
      Verdict verdict = verdictOf(finding, timetable, findings);
      verdicts.add(verdict);
      details.add("%-11s %s %s".formatted(verdict, run, finding));
      if (finding.isCause() && verdict != Verdict.LEFT_OUT) {
        rightByConfidence
            .computeIfAbsent(finding.confidence(), any -> new ArrayList<>())
            .add(verdict == Verdict.RIGHT || verdict == Verdict.REPEATED);
      }
      findingsWhileHealthy += finding.foundAt().isBefore(timetable.healthyUntil()) ? 1 : 0;
      isEstimate |= !finding.json().has(ReportedFinding.ALERTED_AT);
    }
    faultsWithoutEffect += timetable.withoutEffect().size();
    healthy = healthy.plus(Duration.between(timetable.begin(), timetable.healthyUntil()));
  }

  private static Verdict verdictOf(
      ReportedFinding finding, Timetable timetable, List<ReportedFinding> all) {
    Verdict ifFalse = finding.alertedAt().isPresent() ? Verdict.FALSE_ALERT : Verdict.FALSE_HINT;
    if (timetable.healthySubjects().stream().anyMatch(finding::isAbout)) {
      return ifFalse;
    }
    for (InjectedFault fault : timetable.faults()) {
      if (fault.isNamedBy(finding)) {
        List<ReportedFinding> first = fault.firstFindings(all);
        return first.isEmpty() || first.contains(finding) ? Verdict.RIGHT : Verdict.REPEATED;
      }
    }
    if (timetable.withoutEffect().stream().anyMatch(fault -> fault.isNamedBy(finding))) {
      return Verdict.LEFT_OUT;
    }
    for (ReportedFinding cause : all) {
      if (!finding.isCause() && cause.json().path("id").equals(finding.json().get("cause"))) {
        return switch (verdictOf(cause, timetable, all)) {
          case RIGHT, REPEATED, CONSEQUENCE -> Verdict.CONSEQUENCE;
          case LEFT_OUT -> Verdict.LEFT_OUT;
          case FALSE_ALERT, FALSE_HINT -> ifFalse;
        };
      }
    }
    return ifFalse;
  }

  /** A line for each fault and each finding, and then the summary. */
  public String text() {
    return String.join("\n", details) + "\n\n" + summary();
  }

  /** Markdown. */
  public String summary() {
    List<String> lines = new ArrayList<>();
    lines.add("| fault | alerts | hints | missed | named, s (p50 / p90) | alert, s (p50 / p90) |");
    lines.add("|---|---|---|---|---|---|");
    for (String name :
        new TreeSet<>(outcomes.stream().flatMap(each -> each.rows().stream()).toList())) {
      lines.add(row(name, outcomes.stream().filter(each -> each.rows().contains(name)).toList()));
    }
    lines.add(row("all", outcomes));
    lines.add("");
    lines.add("False alerts: " + frequency(verdicts, Verdict.FALSE_ALERT));
    lines.add("False hints: " + frequency(verdicts, Verdict.FALSE_HINT));
    lines.add(
        "Findings in %d min before any fault: %d"
            .formatted(healthy.toMinutes(), findingsWhileHealthy));
    lines.add("Findings that name a fault again: " + frequency(verdicts, Verdict.REPEATED));
    lines.add("Consequences of right findings: " + frequency(verdicts, Verdict.CONSEQUENCE));
    rightByConfidence.forEach(
        (word, causes) ->
            lines.add(
                "Right causes, %s: %d of %d"
                    .formatted(word, frequency(causes, true), causes.size())));
    if (faultsWithoutEffect > 0) {
      lines.add("Faults without effect, left out: " + faultsWithoutEffect);
      lines.add("Findings about them, left out: " + frequency(verdicts, Verdict.LEFT_OUT));
    }
    if (isEstimate) {
      lines.add("Alerts are estimated from each cause's last confidence; no webhook was observed.");
    }
    return String.join("\n", lines);
  }

  private static String row(String name, List<Outcome> faults) {
    double[] named = faults.stream().flatMapToDouble(each -> each.named().stream()).toArray();
    double[] alerted = faults.stream().flatMapToDouble(each -> each.alerted().stream()).toArray();
    int hints = named.length - alerted.length;
    int missed = faults.size() - named.length;
    return "| %s | %d | %d | %d | %s | %s |"
        .formatted(name, alerted.length, hints, missed, quantiles(named), quantiles(alerted));
  }

  private static String quantiles(double[] seconds) {
    if (seconds.length == 0) {
      return "–";
    }
    Arrays.sort(seconds);
    double p50 = seconds[(int) Math.ceil(0.5 * seconds.length) - 1];
    double p90 = seconds[(int) Math.ceil(0.9 * seconds.length) - 1];
    return String.format(Locale.ROOT, "%.1f / %.1f", p50, p90);
  }
}
