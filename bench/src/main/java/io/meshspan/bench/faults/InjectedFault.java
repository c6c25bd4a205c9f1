package io.meshspan.bench.faults;

import static java.util.Comparator.comparing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/**
 * An entry of a run's timetable, which the backend never sees.
 *
 * @param rows the rows of the score in which it counts; the first is its name
 * @param start when the injection began
 * @param onset when the fault existed, such as after the compaction that wrote a large partition
 * @param deadline the last moment at which a finding or an alert counts
 */
public record InjectedFault(
    List<String> rows,
    List<ExpectedFinding> expected,
    Instant start,
    Instant onset,
    Instant deadline) {
  /** A fault that exists at once. */
  public InjectedFault(String name, ExpectedFinding expected, Instant start, Instant deadline) {
    this(List.of(name), List.of(expected), start, start, deadline);
  }

  boolean isNamedBy(ReportedFinding finding) {
    return !finding.foundAt().isBefore(start)
        && !finding.foundAt().isAfter(deadline)
        && expected.stream().anyMatch(each -> each.matches(finding));
  }

  /** The first finding for each that is expected; empty if one is missing. */
  public List<ReportedFinding> firstFindings(List<ReportedFinding> findings) {
    List<ReportedFinding> naming =
        findings.stream()
            .filter(this::isNamedBy)
            .sorted(comparing(ReportedFinding::foundAt))
            .toList();
    List<ReportedFinding> first =
        expected.stream().flatMap(each -> naming.stream().filter(each::matches).limit(1)).toList();
    return first.size() == expected.size() ? first : List.of();
  }

  /** Seconds from the onset until all expected findings exist; empty if the fault is missed. */
  OptionalDouble namedAfter(List<ReportedFinding> findings) {
    return firstFindings(findings).stream().mapToDouble(each -> secondsTo(each.foundAt())).max();
  }

  /** Seconds until the first alert that names the fault; empty if it is missed or only a hint. */
  public OptionalDouble alertedAfter(List<ReportedFinding> findings) {
    if (namedAfter(findings).isEmpty()) {
      return OptionalDouble.empty();
    }
    return findings.stream()
        .filter(this::isNamedBy)
        .flatMap(each -> each.alertedAt().stream())
        .filter(at -> !at.isAfter(deadline))
        .mapToDouble(this::secondsTo)
        .min();
  }

  private double secondsTo(Instant time) {
    return Math.max(0, Duration.between(onset, time).toMillis() / 1e3);
  }
}
