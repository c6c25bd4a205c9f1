package io.meshspan.backend.alerting;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.text.InertText;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the texts and links of alerts.
 *
 * @param page the URL of the page, without a trailing slash
 */
record AlertText(FindingKinds kinds, String page) {
  String link(long incident) {
    return page + "/diagnosis?incident=" + incident;
  }

  /** Annotations describe the finding's current state; labels keep its state at firing. */
  ObjectNode annotations(Finding finding) {
    FindingReport report = finding.report();

    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("summary", InertText.plain(report.sentence()))
            .put("description", kinds.checkOf(report))
            .put("title", titleOf(report))
            .put("kind", report.kind())
            .put("confidence", report.confidence().text())
            .put("incident", Long.toString(finding.incident()));
    finding.noDataSince().ifPresent(time -> json.put("no_data_since", FindingJson.time(time)));
    report.traceIds().stream().limit(1).forEach(id -> json.put("trace", page + "/trace/" + id));
    String details = String.join(" ", details(finding));
    return details.isEmpty() ? json : json.put("details", InertText.plain(details));
  }

  /** Findings that older versions stored have no title. */
  private String titleOf(FindingReport report) {
    return kinds.byName().containsKey(report.kind())
        ? kinds.get(report.kind()).title()
        : report.title();
  }

  /** The finding's notes, and the changes just before it. */
  private static List<String> details(Finding finding) {
    return Stream.concat(
            finding.report().notes().stream()
                .filter(each -> each.type() != Note.Type.CHECK)
                .map(
                    each ->
                        (each.type() == Note.Type.EVIDENCE ? "Evidence: " : "") + each.sentence()),
            finding.changes().stream().map(change -> "Before: " + change.sentence()))
        .toList();
  }

  /** The message for a chat tool such as Slack. */
  String message(Notification notification) {
    Finding finding = notification.group().headline();
    FindingReport report = finding.report();
    String state =
        switch (notification.event()) {
          case BEGAN, CONTINUES -> "Firing";
          case CHANGED -> finding.noDataSince().isPresent() ? "No data" : "Update";
          case ENDED -> finding.noDataSince().isPresent() ? "Closed without data" : "Resolved";
          case SILENCED -> "Silenced";
          case WITHDRAWN -> "Withdrawn";
          case MERGED -> "Part of incident " + finding.incident();
        };
    String caveat =
        notification.event().isFiring() && finding.noDataSince().isPresent()
            ? " Its source has stopped sending, so the incident stays open."
            : "";
    String mesh = report.mesh().equals(MeshId.DEFAULT) ? "" : ", in " + report.mesh().name();
    String text =
        "%s (%s%s): %s"
            .formatted(
                titleOf(report),
                report.confidence().text(),
                mesh,
                Stream.concat(Stream.of(report.sentence()), details(finding).stream())
                    .collect(Collectors.joining(" ")));
    return "[" + state + "] " + InertText.chat(text) + caveat + "\n" + link(finding.incident());
  }
}
