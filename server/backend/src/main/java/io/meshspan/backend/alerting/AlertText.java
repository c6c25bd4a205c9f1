package io.meshspan.backend.alerting;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.text.InertText;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.log.text.Secrets;
import io.meshspan.store.node.MeshId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the texts and links of alerts, with secrets masked.
 *
 * @param page the URL of the page, without a trailing slash
 */
record AlertText(FindingKinds kinds, String page, Explanations explanations) {
  String link(long incident) {
    return page + "/incident/" + incident;
  }

  /**
   * Annotations describe the current state of a finding and its incident; labels stay as they
   * fired.
   */
  ObjectNode annotations(Finding finding, Notification notification) {
    FindingReport report = finding.report();
    IncidentFields fields = notification.fields();
    boolean isRoot = Alert.isSame(finding, fields.incident().root());
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("summary", plain(isRoot ? fields.rootCause() : report.sentence()))
            .put("description", kinds.checkOf(report))
            .put("title", titleOf(report))
            .put("kind", report.kind())
            .put("confidence", report.confidence().text())
            .put("incident", Long.toString(finding.incident()));
    finding.noDataSince().ifPresent(time -> json.put("no_data_since", FindingJson.time(time)));
    if (!notification.event().isFiring()) {
      json.put("ended", isRoot ? notification.outcome() : outcomeOf(finding, notification));
      String by = isRoot ? fields.incident().acceptedBy().orElse("") : finding.state().acceptedBy();
      putIfKnown(json, "accepted_by", InertText.plain(by));
    }
    report.traceIds().stream().limit(1).forEach(id -> json.put("trace", page + "/trace/" + id));
    json.put("severity", notification.severity().label())
        .put("incident_title", plain(fields.title()))
        .put("root_cause", plain(fields.rootCause()));
    putIfKnown(json, "impact", plain(fields.impact()));
    putIfKnown(json, "next_step", plain(fields.nextStep()));
    putIfKnown(json, "command", plain(fields.command()));
    putIfKnown(json, "runbook_url", fields.runbook());
    putIfKnown(
        json,
        "changes",
        changesOf(fields).stream().map(AlertText::plain).collect(Collectors.joining("\n")));
    json.put("changes_url", page + "/changes?incident=" + finding.incident());
    explanations
        .suggestionFor(fields.incident())
        .ifPresent(it -> json.put("suggestion", plain(it)));
    putIfKnown(
        json, "details", plain(details(finding, EnumSet.of(Note.Type.CHECK, Note.Type.CAUSE))));
    return json;
  }

  private static String plain(String text) {
    return InertText.plain(Secrets.mask(text));
  }

  /** A consequence may have ended in another way than its incident. */
  private static String outcomeOf(Finding finding, Notification notification) {
    if (!finding.isOpen()) {
      return finding.state().phase().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
    boolean hasLeft =
        notification.event() == Notification.Event.ENDED
            && notification.fields().incident().until().isPresent();
    return hasLeft ? "detached" : notification.outcome();
  }

  private List<String> changesOf(IncidentFields fields) {
    return fields.isSymptomOnly() ? explanations.changesOf(fields.incident()) : List.of();
  }

  private static void putIfKnown(ObjectNode json, String name, String value) {
    if (!value.isEmpty()) {
      json.put(name, value);
    }
  }

  /** Findings that older versions stored have no title. */
  private String titleOf(FindingReport report) {
    return kinds.byName().containsKey(report.kind())
        ? kinds.get(report.kind()).title()
        : report.title();
  }

  /** The finding's notes, and the changes just before it. */
  private static String details(Finding finding, Set<Note.Type> omitted) {
    return Stream.concat(
            finding.report().notes().stream()
                .filter(each -> !omitted.contains(each.type()))
                .map(
                    each ->
                        (each.type() == Note.Type.EVIDENCE ? "Evidence: " : "") + each.forAlerts()),
            finding.changes().stream().map(change -> "Before: " + change.sentence()))
        .collect(Collectors.joining(" "));
  }

  /** The message for a chat tool such as Slack. */
  String message(Notification notification) {
    IncidentFields fields = notification.fields();
    Finding finding = fields.incident().root();
    FindingReport report = finding.report();
    String outcome = notification.outcome();
    String state =
        switch (notification.event()) {
          case BEGAN, CONTINUES -> "Firing";
          case CHANGED -> finding.noDataSince().isPresent() ? "No data" : "Update";
          case ENDED, SILENCED, WITHDRAWN, ESCALATED ->
              outcome.substring(0, 1).toUpperCase(Locale.ROOT) + outcome.substring(1);
          case MERGED -> "Part of incident " + finding.incident();
        };
    String caveat = "";
    if (notification.event().isFiring() && finding.noDataSince().isPresent()) {
      Instant since = Instant.ofEpochSecond(finding.noDataSince().getAsLong() / Times.SECOND);
      caveat =
          " Unverified since " + since + ": nothing shows its end, so the incident stays open.";
    } else if (outcome.equals(Incident.State.ACCEPTED.label())) {
      caveat = " Accepted by " + fields.incident().acceptedBy().orElseThrow() + ".";
    }
    String mesh = report.mesh().equals(MeshId.DEFAULT) ? "" : ", in " + report.mesh().name();
    List<String> lines = new ArrayList<>();
    lines.add("[" + state + "] " + InertText.chat(Secrets.mask(fields.rootCause()) + caveat));
    addIfKnown(
        lines,
        notification.severity() + " ",
        fields.title() + " (" + report.confidence().text() + mesh + ")");
    addIfKnown(lines, "Impact: ", fields.impact());
    if (notification.event().isFiring()) {
      addIfKnown(lines, "Next: ", fields.nextStep());
      addIfKnown(
          lines, "Command: ", fields.command().isEmpty() ? "" : "`" + fields.command() + "`");
      if (!fields.runbook().isEmpty()) {
        lines.add("Runbook: " + fields.runbook());
      }
      explanations.suggestionFor(fields.incident()).ifPresent(it -> addIfKnown(lines, "", it));
      changesOf(fields).forEach(each -> addIfKnown(lines, "Changed: ", each));
    }
    fields.incident().evidence().forEach(each -> addIfKnown(lines, "Evidence: ", each.forAlerts()));
    addIfKnown(
        lines,
        "Details: ",
        details(
            finding,
            EnumSet.of(Note.Type.CHECK, Note.Type.CAUSE, Note.Type.IMPACT, Note.Type.EVIDENCE)));
    lines.add(link(finding.incident()));
    return String.join("\n", lines);
  }

  private static void addIfKnown(List<String> lines, String label, String text) {
    if (!text.isEmpty()) {
      lines.add(label + InertText.chat(Secrets.mask(text)));
    }
  }
}
