package io.meshspan.cli.findings;

import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Report;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Findings as text for a terminal.
 *
 * @param clock has the reader's time zone
 * @param page where traces can be opened
 */
record FindingText(Clock clock, Optional<URI> page) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  /** All incidents, the oldest first, so that the newest stays on the screen. */
  String ofAll(List<Finding> findings) {
    Map<Long, List<Finding>> incidents =
        findings.stream()
            .collect(Collectors.groupingBy(Finding::incident, TreeMap::new, Collectors.toList()));
    List<String> lines = new ArrayList<>();
    for (List<Finding> incident : incidents.values()) {
      incident.stream()
          .sorted(Comparator.comparing(each -> each.cause().isPresent()))
          .forEach(each -> lines.add(of(each)));
      lines.add("");
    }
    long open = findings.stream().filter(Finding::isOpen).map(Finding::incident).distinct().count();
    lines.add(
        incidents.isEmpty()
            ? "No findings."
            : incidents.size()
                + (incidents.size() == 1 ? " incident, " : " incidents, ")
                + open
                + " open.");
    return String.join(System.lineSeparator(), lines);
  }

  String of(Finding finding) {
    Report report = finding.report();
    String indent = finding.cause().isPresent() ? "    " : "";
    String duration =
        finding.isOpen()
            ? "open"
            : "over after "
                + Math.round((finding.until().getAsLong() - report.since()) / 1e9)
                + " s";
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s%s  %s (%s, %s)"
            .formatted(
                indent, time(report.since()), report.kind(), report.confidence().text(), duration));
    lines.add(indent + "  " + report.sentence());
    for (Change change : finding.changes()) {
      lines.add(indent + "  Before, at " + time(change.at()) + ": " + change.sentence());
    }
    String prefix =
        page.map(url -> url.toString().replaceAll("/+$", "") + "/trace/").orElse("trace ");
    report.traceIds().stream().limit(2).forEach(id -> lines.add(indent + "  " + prefix + id));
    // Names come from spans, and must not control the terminal.
    return lines.stream()
        .map(line -> line.replaceAll("\\p{Cc}", " "))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private String time(long epochNanos) {
    ZonedDateTime time = Instant.EPOCH.plusNanos(epochNanos).atZone(clock.getZone());
    return (time.toLocalDate().equals(LocalDate.now(clock)) ? "" : time.toLocalDate() + " ")
        + TIME.format(time);
  }
}
