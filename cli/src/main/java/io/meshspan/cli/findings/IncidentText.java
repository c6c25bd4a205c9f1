package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.diagnosis.finding.Severity;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One incident for a terminal: the fields that its root finding carries, then its findings. */
final class IncidentText {
  /** A partition of a large cluster has hundreds of consequences; the JSON lists them all. */
  private static final int MAX_FINDINGS = 10;

  private final FindingText findings;
  private final Clock clock;
  private final JsonNode root;
  private final Optional<String> link;
  private final String silence;
  private final List<String> lines = new ArrayList<>();

  /** {@code isSilenced} is false if a consequence alerts, whatever mutes the root. */
  IncidentText(
      FindingText findings, Clock clock, Optional<URI> page, JsonNode root, boolean isSilenced) {
    this.silence =
        isSilenced && root.has("silencedBy")
            ? ", silenced by " + root.get("silencedBy").asText()
            : "";
    this.findings = findings;
    this.clock = clock;
    this.root = root;
    this.link = page.map(url -> link(url, root.path("incident")));
  }

  /** Whether a finding has its incident's fields. */
  static boolean isRoot(JsonNode finding) {
    return finding.has("rootCause");
  }

  /** The incident's page in the web UI. */
  static String link(URI page, JsonNode id) {
    return page.toString().replaceAll("/+$", "") + "/incident/" + id.asText();
  }

  /** The severity of an incident or its root; the lowest if it has none. */
  static Severity severity(JsonNode json) {
    return Stream.of(Severity.values())
        .filter(each -> each.label().equals(json.path("severity").asText()))
        .findFirst()
        .orElse(Severity.INFO);
  }

  /** One line. Call only one of the three methods that return a text, and only once. */
  String line() {
    heading(link.map(url -> "  " + url).orElse(""));
    return joined();
  }

  /** What to read first. */
  String summary() {
    fields();
    return joined();
  }

  private void heading(String suffix) {
    row(
        text("severity").toUpperCase(Locale.ROOT),
        List.of(text("incidentTitle") + "  (" + state() + silence + ")" + suffix));
  }

  private void fields() {
    heading("");
    row("Cause", List.of(text("rootCause")));
    row("Impact", List.of(text("impact")));
    row("Next", List.of(text("nextStep"), text("command").isEmpty() ? "" : "$ " + text("command")));
    JsonNode suggestion = root.path("suggestion");
    if (suggestion.isObject()) {
      row(
          "Model",
          List.of(
              suggestion.path("model").asText()
                  + " suggests: "
                  + suggestion.path("sentence").asText()));
    }
    row("Runbook", List.of(text("runbook")));
    String ofIncident = " --incident " + text("incident") + (link.isEmpty() ? " FILE..." : "");
    if (root.path("symptomOnly").asBoolean()) {
      row("Changes", List.of("$ " + ProgramName.commandLine("changes" + ofIncident)));
    }
    if (root.path("hasDiagram").asBoolean()) {
      row("Diagram", List.of("$ " + ProgramName.commandLine("diagram" + ofIncident)));
    }
    if (!root.path("acceptable").isEmpty()) {
      row(
          "Accept",
          link.map(any -> "$ " + ProgramName.commandLine("accept " + text("incident"))).stream()
              .toList());
    }
    row("Link", link.stream().toList());
  }

  /** The summary, the evidence, and all findings of the incident. */
  String of(List<JsonNode> all) {
    fields();
    row("Evidence", root.path("incidentEvidence").findValuesAsText("sentence"));
    row("Finding", details(all));
    List<JsonNode> others = all.stream().filter(each -> !isRoot(each)).toList();
    row("Led to", brief(others.stream().filter(each -> each.hasNonNull("cause")).toList()));
    row("Also", brief(others.stream().filter(each -> !each.hasNonNull("cause")).toList()));
    return joined();
  }

  private String joined() {
    return lines.stream().map(Printable::line).collect(Collectors.joining(System.lineSeparator()));
  }

  private String text(String field) {
    return root.path(field).asText();
  }

  private String state() {
    String since = FindingText.time(root.path("incidentSince"), clock);
    if (!root.hasNonNull("incidentUntil")) {
      return FindingText.openSince(
          root.path("state"), root.path("incidentSince"), root.path("incidentNoDataSince"), clock);
    }
    return "%s after %s, began %s"
        .formatted(
            switch (text("state")) {
              case "no data" -> "closed without data";
              case "accepted" -> "accepted by " + text("incidentAcceptedBy");
              default -> text("state");
            },
            FindingText.length(root.path("incidentSince"), root.path("incidentUntil")),
            since);
  }

  /** What the root says beyond the fields, and the changes before any finding. */
  private List<String> details(List<JsonNode> all) {
    Set<String> details = new LinkedHashSet<>(List.of(findings.headline(root), text("sentence")));
    root.path("notes")
        .valueStream()
        .filter(each -> !List.of("check", "evidence").contains(each.path("type").asText()))
        .forEach(each -> details.add(each.path("sentence").asText()));
    details.removeIf(each -> text("rootCause").contains(each) || text("impact").contains(each));
    all.forEach(
        each -> each.path("changes").forEach(change -> details.add(findings.change(change))));
    details.addAll(findings.traces(root));
    return List.copyOf(details);
  }

  private List<String> brief(List<JsonNode> others) {
    List<String> brief = new ArrayList<>();
    for (JsonNode each : others.subList(0, Math.min(MAX_FINDINGS, others.size()))) {
      brief.add(findings.headline(each));
      brief.add("  " + each.path("sentence").asText());
    }
    if (others.size() > MAX_FINDINGS) {
      brief.add("and " + (others.size() - MAX_FINDINGS) + " more; --json lists all");
    }
    return brief;
  }

  private void row(String label, List<String> values) {
    String first = label;
    for (String each : values) {
      if (!each.isEmpty()) {
        lines.add("%-10s%s".formatted(first, each));
        first = "";
      }
    }
  }
}
