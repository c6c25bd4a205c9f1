package io.meshspan.backend.api.mcp;

import io.meshspan.backend.changes.Suggestion;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.coverage.EntrySummary;
import io.meshspan.diagnosis.coverage.RuleHealth;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Writes the findings of a time range into an answer.
 *
 * @param mesh empty for all
 */
record FindingsText(TimeRange range, Optional<MeshId> mesh, ToolResult answer) {
  /**
   * Writes complete incidents. The blind spots come first, so that they are never truncated.
   *
   * @param silenced ids of findings
   * @param links gives the URL of an incident; "" if it has no page
   */
  void write(
      List<Finding> findings,
      Set<Long> silenced,
      RuleSettings rules,
      Coverage coverage,
      LongFunction<String> links,
      Function<Incident, Optional<Suggestion>> suggestions) {
    List<Incident> incidents =
        Incident.of(findings).stream()
            .filter(incident -> incident.findings().stream().anyMatch(this::isSelected))
            .sorted(Comparator.comparingLong(Incident::id).reversed())
            .toList();
    answer.line(
        "Incidents from %s to %s, newest first: %d",
        ToolResult.time(range.startEpochNanos()),
        ToolResult.time(range.endEpochNanos()),
        incidents.size());
    if (mesh.isEmpty()) {
      List<MeshId> meshes = new ArrayList<>(coverage.nodesByMesh().keySet());
      findings.stream().filter(this::isSelected).forEach(each -> meshes.add(each.report().mesh()));
      MeshArgument.nameSeveral(meshes, answer);
    }
    writeCoverage(coverage);
    IncidentDescriber describer = new IncidentDescriber(rules.registered(), rules, silenced);
    for (Incident incident : incidents) {
      IncidentFields fields = describer.describe(incident);
      write(fields);
      suggestions
          .apply(incident)
          .ifPresent(
              it -> writeIfKnown("suggestion of the language model " + it.model(), it.sentence()));
      writeIfKnown("link", links.apply(incident.id()));
      incident.findings().stream()
          .sorted(Comparator.comparing(each -> each.cause().isPresent()))
          .forEach(each -> write(each, silenced.contains(each.id()), fields));
    }
    writeEntryPoints(coverage);
  }

  private void writeEntryPoints(Coverage coverage) {
    List<EntrySummary> entries =
        coverage.entryPoints().stream()
            .filter(each -> mesh.map(each.mesh()::equals).orElse(true))
            .toList();
    if (!entries.isEmpty()) {
      answer.line("Summary since the first span, not findings. %s", EntrySummary.HEADING);
    }
    for (EntrySummary each : entries) {
      answer.line(
          "  %s%s Trace: %s",
          coverage.nodesByMesh().size() > 1 ? "In cluster " + each.mesh().name() + ": " : "",
          each.sentences().get(0),
          each.trace());
      each.sentences().stream().skip(1).forEach(sentence -> answer.line("    %s", sentence));
    }
  }

  /** Writes one line for each finding. */
  void writeSentences(List<Finding> findings) {
    findings.stream()
        .filter(this::isSelected)
        .map(Finding::report)
        .forEach(
            each -> {
              answer.line("At that time%s: %s", meshOf(each), each.sentence());
              answer.noteQuotedText();
            });
  }

  static void writeNotes(FindingReport report, ToolResult answer) {
    answer.noteQuotedText();
    report.notes().stream()
        .filter(note -> note.type() != Note.Type.CHECK)
        .forEach(note -> answer.line("    %s: %s", note.type().label(), note.sentence()));
  }

  private String meshOf(FindingReport report) {
    return mesh.isEmpty() && report.namesMesh() ? " in cluster " + report.mesh().name() : "";
  }

  boolean isSelected(Finding finding) {
    return mesh.map(finding.report().mesh()::equals).orElse(true)
        && finding.report().since() <= range.endEpochNanos()
        && finding.until().orElse(Long.MAX_VALUE) >= range.startEpochNanos();
  }

  private void writeCoverage(Coverage coverage) {
    answer.line(
        "Nodes watched: %d.%s",
        mesh.map(only -> coverage.nodesByMesh().getOrDefault(only, 0)).orElse(coverage.nodes()),
        coverage.isForming() ? " A cluster is still forming, so findings may be missing." : "");
    boolean countsOtherMeshes = mesh.isPresent() && coverage.nodesByMesh().size() > 1;
    String label = countsOtherMeshes ? "Not watched, in any cluster" : "Not watched";
    List<RuleHealth> failing = coverage.rules().stream().filter(each -> !each.isHealthy()).toList();
    if (coverage.blindSpots().isEmpty() && failing.isEmpty()) {
      answer.line("%s: nothing known.", label);
    }
    for (BlindSpot each : coverage.blindSpots()) {
      answer.line(
          "%s: %s%s",
          label,
          each.sentence(),
          each.reason() == BlindSpot.Reason.OLD_SPANS ? " Or call this tool with replay." : "");
    }
    for (RuleHealth each : failing) {
      answer.line("%s: the rule %s fails: %s", label, each.name(), each.lastError());
    }
  }

  private void write(IncidentFields fields) {
    Incident incident = fields.incident();
    String state =
        incident.state() == Incident.State.ACCEPTED
            ? "accepted by " + incident.acceptedBy().orElseThrow()
            : incident.state().label() + unverified(incident.unverifiedSince());
    answer.line("%s %s (%s)", fields.severity().name(), fields.title(), state);
    answer.line("    incident: %d", incident.id());
    writeIfKnown("root cause", fields.rootCause());
    writeIfKnown("impact", fields.impact());
    writeIfKnown("next step", fields.nextStep());
    writeIfKnown("command", fields.command());
    writeIfKnown("runbook", fields.runbook());
    incident.evidence().forEach(each -> writeIfKnown("evidence", each.sentence()));
  }

  private static String unverified(OptionalLong since) {
    return since.isPresent() ? "; unverified since " + ToolResult.time(since.getAsLong()) : "";
  }

  private static boolean isShown(Note note, IncidentFields fields) {
    return fields.incident().evidence().contains(note)
        || fields.rootCause().contains(note.sentence())
        || fields.impact().contains(note.sentence());
  }

  private void writeIfKnown(String label, String text) {
    if (!text.isEmpty()) {
      answer.line("    %s: %s", label, text);
    }
  }

  private void write(Finding finding, boolean isSilenced, IncidentFields fields) {
    FindingReport report = finding.report();
    boolean isCause = finding.cause().isEmpty();
    answer.line(
        "%s%s: %s %s (%s%s%s), from %s %s: %s",
        isCause ? "- " : "  consequence: ",
        report.title(),
        report.kind(),
        String.join(",", report.subjectTexts()),
        report.confidence().text(),
        isSilenced ? "; silenced by an operator" : "",
        switch (finding.state().phase()) {
          case ACCEPTED -> "; accepted by " + finding.state().acceptedBy();
          case CLOSED_WITHOUT_DATA -> "; closed without data";
          default -> unverified(finding.noDataSince());
        },
        ToolResult.time(report.since()),
        finding.isOpen()
            ? "and still open"
            : "for " + ToolResult.duration(finding.until().getAsLong() - report.since()),
        report.sentence());
    answer.noteQuotedText();
    report.notes().stream()
        .filter(note -> note.type() != Note.Type.CHECK && !isShown(note, fields))
        .forEach(note -> writeIfKnown(note.type().label(), note.sentence()));
    for (SpanRef span : report.evidence()) {
      answer.line(
          "    evidence: %strace %s%s",
          span.text().isEmpty() ? "" : span.text() + "; ",
          span.trace().hex(),
          span.spanId().map(id -> " span " + id.hex()).orElse(""));
    }
    for (Change change : finding.changes()) {
      answer.line(
          "    just before, at %s: %s Trace: %s",
          ToolResult.time(change.at()), change.sentence(), change.trace().hex());
    }
  }
}
