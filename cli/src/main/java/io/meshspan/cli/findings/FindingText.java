package io.meshspan.cli.findings;

import static io.meshspan.cli.input.SpanInputs.count;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.common.Printable;
import io.meshspan.diagnosis.coverage.BlindSpot;
import io.meshspan.diagnosis.coverage.EntrySummary;
import io.meshspan.diagnosis.support.Times;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The JSON of a diagnosis as text for a terminal. */
public final class FindingText {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
  private static final int MAX_LINKS = 2;

  /** More would push the open incidents off the screen. */
  private static final int MAX_ENDED = 20;

  /** How much is printed of an incident. */
  enum Detail {
    /** A few lines of an open one, and one line of any other. */
    SUMMARY,
    ALL
  }

  private final JsonNode summary;
  private final Clock clock;
  private final Optional<URI> page;
  private final Set<String> meshes = new HashSet<>();

  /**
   * Creates the text of a diagnosis.
   *
   * @param summary the findings with what was watched
   * @param clock has the reader's time zone
   * @param page where traces can be opened
   */
  public FindingText(JsonNode summary, Clock clock, Optional<URI> page) {
    this.summary = summary;
    this.clock = clock;
    this.page = page;
    summary.path("meshes").forEach(each -> meshes.add(each.path("name").asText()));
  }

  /** All incidents with their details, the open ones first. */
  public String ofAll() {
    return of(IncidentSelection.ALL, Detail.ALL);
  }

  /** The open incidents, the most severe first; then the others, the newest first. */
  String of(IncidentSelection selection, Detail detail) {
    List<List<JsonNode>> incidents =
        IncidentSelection.byIncident(selection.apply(summary.path("findings"))).stream()
            .sorted(
                Comparator.comparing(IncidentSelection::endOf)
                    .thenComparing(each -> IncidentText.severity(rootOf(each)))
                    .thenComparingLong(each -> each.get(0).path("incident").asLong())
                    .reversed())
            .toList();
    List<List<JsonNode>> open = incidents.stream().filter(IncidentSelection::isOpen).toList();
    List<List<JsonNode>> ended = incidents.subList(open.size(), incidents.size());
    List<String> lines = new ArrayList<>();
    for (List<JsonNode> each : detail == Detail.ALL ? incidents : open) {
      lines.add(detail == Detail.ALL ? textOf(each).of(each) : textOf(each).summary());
      lines.add("");
    }
    if (detail == Detail.SUMMARY && !ended.isEmpty()) {
      int shown = selection.since().isPresent() ? ended.size() : Math.min(MAX_ENDED, ended.size());
      ended.subList(0, shown).forEach(each -> lines.add(textOf(each).line()));
      if (shown < ended.size()) {
        lines.add("and " + (ended.size() - shown) + " older; --since lists all from a time on");
      }
      lines.add("");
    }
    String total = incidents.isEmpty() ? none(selection) : total(incidents.size(), open);
    boolean hasMore = detail == Detail.SUMMARY && !incidents.isEmpty();
    lines.add(
        (hasGaps(summary) ? "INCOMPLETE: see \"Not watched\". " : "")
            + total
            + " "
            + watched()
            + (hasMore ? " For details, add --verbose." : ""));
    lines.addAll(notWatched());
    if (selection.equals(IncidentSelection.ALL)
        && (incidents.isEmpty() || (detail == Detail.ALL && isLearning()))) {
      lines.addAll(entryPoints());
    }
    return String.join(System.lineSeparator(), lines);
  }

  private IncidentText textOf(List<JsonNode> incident) {
    return new IncidentText(this, clock, page, rootOf(incident), isSilenced(incident));
  }

  /** The finding with the incident's fields; any if there is none. */
  private static JsonNode rootOf(List<JsonNode> incident) {
    return incident.stream().filter(IncidentText::isRoot).findFirst().orElse(incident.get(0));
  }

  private static String none(IncidentSelection selection) {
    if (selection.isOpenOnly()) {
      return "No open incidents.";
    }
    return selection.since().isPresent() ? "No incidents in that time." : "No findings.";
  }

  private static boolean isSilenced(List<JsonNode> incident) {
    return incident.stream().allMatch(it -> it.hasNonNull("until") || it.has("silencedBy"));
  }

  private static String total(int incidents, List<List<JsonNode>> open) {
    long silenced = open.stream().filter(FindingText::isSilenced).count();
    return count(incidents, "incident")
        + ", "
        + open.size()
        + (silenced == 0 ? " open." : " open, " + silenced + " of them silenced.");
  }

  /** For example {@code Watched 5 nodes.} */
  private String watched() {
    return (page.isPresent() ? "Watching " : "Watched ")
        + count(summary.path("nodes").asLong(), "node")
        + ".";
  }

  /** Whether a watcher cannot read some facts, so that findings may be missing. */
  public static boolean hasGaps(JsonNode summary) {
    return summary
        .path("notWatched")
        .findValuesAsText("reason")
        .contains(BlindSpot.Reason.WATCHER_GAPS.label());
  }

  private boolean isLearning() {
    return summary
        .path("notWatched")
        .findValuesAsText("reason")
        .contains(BlindSpot.Reason.SERVICES_LEARNING.label());
  }

  /** Where the requests of new services spend their time and fail; no lines if there are none. */
  private List<String> entryPoints() {
    List<String> lines = new ArrayList<>();
    for (JsonNode entry : summary.path("entryPoints")) {
      if (lines.isEmpty()) {
        lines.addAll(List.of("", EntrySummary.HEADING));
      }
      String indent = meshes.size() > 1 ? "  In " + entry.path("mesh").asText() + ": " : "  ";
      for (JsonNode sentence : entry.path("sentences")) {
        lines.add(indent + sentence.asText());
        indent = "    ";
      }
      lines.add(indent + tracePrefix() + entry.path("trace").asText());
    }
    return lines.stream().map(Printable::line).toList();
  }

  private String tracePrefix() {
    return page.map(url -> url.toString().replaceAll("/+$", "") + "/trace/").orElse("trace ");
  }

  /** A line for each reason why findings may be missing. */
  List<String> notWatched() {
    List<String> lines = new ArrayList<>();
    if (summary.path("forming").asBoolean()) {
      lines.add(
          "A cluster is still starting; nodes seen so far: " + summary.path("nodes").asInt() + ".");
    }
    for (JsonNode each : summary.path("notWatched")) {
      lines.add("Not watched: " + each.path("sentence").asText());
    }
    for (JsonNode rule : summary.path("rules")) {
      if (rule.path("failures").asLong() > 0) {
        lines.add(
            "Not watched: the rule %s has failed %s, last with %s"
                .formatted(
                    rule.path("name").asText(),
                    count(rule.path("failures").asLong(), "time"),
                    rule.path("lastError").asText()));
      }
    }
    return lines.stream().map(Printable::line).toList();
  }

  public String of(JsonNode finding) {
    if (IncidentText.isRoot(finding)) {
      return new IncidentText(this, clock, page, finding, true).of(List.of(finding));
    }
    List<String> lines = new ArrayList<>();
    lines.add(headline(finding));
    lines.add("  " + finding.path("sentence").asText());
    for (JsonNode note : finding.path("notes")) {
      String label =
          switch (note.path("type").asText()) {
            case "cause" -> "Cause: ";
            case "impact" -> "Impact: ";
            case "evidence" -> "Evidence: ";
            default -> "";
          };
      lines.add("  " + label + note.path("sentence").asText());
    }
    finding.path("changes").forEach(each -> lines.add("  " + change(each)));
    traces(finding).forEach(each -> lines.add("  " + each));
    String indent = finding.hasNonNull("cause") ? "    " : "";
    return lines.stream()
        .map(line -> indent + Printable.line(line))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  String change(JsonNode change) {
    return "Before, at " + time(change.path("at"), clock) + ": " + change.path("sentence").asText();
  }

  List<String> traces(JsonNode finding) {
    return finding
        .path("traces")
        .valueStream()
        .limit(MAX_LINKS)
        .map(id -> evidence(finding, id) + tracePrefix() + id.asText())
        .toList();
  }

  static String length(JsonNode since, JsonNode until) {
    long millis = Duration.between(instant(since), instant(until)).toMillis();
    return (millis < 10_000 ? millis + 500 : millis) / 1000 + " s"; // rounded as in the sentences
  }

  /** For example {@code Node crashed: oslo}. */
  static String label(JsonNode finding) {
    List<String> subjects = finding.path("subjects").valueStream().map(JsonNode::asText).toList();
    return Printable.line(finding.path("title").asText() + ": " + String.join(", ", subjects));
  }

  /** The state of an open incident, from its fields. */
  static String openSince(JsonNode state, JsonNode since, JsonNode noDataSince, Clock clock) {
    return "open since "
        + time(since, clock)
        + (state.asText().equals("open") ? "" : ", unverified")
        + (noDataSince.isTextual() ? " since " + time(noDataSince, clock) : "");
  }

  String headline(JsonNode finding) {
    String state = "open";
    if (finding.path("withdrawn").asBoolean()) {
      state = "withdrawn";
    } else if (finding.hasNonNull("until")) {
      String end = finding.has("noDataSince") ? "closed without data" : "resolved";
      state =
          (finding.has("acceptedBy") ? "accepted by " + finding.get("acceptedBy").asText() : end)
              + " after "
              + length(finding.path("since"), finding.path("until"));
    }
    if (finding.has("noDataSince")) {
      state += ", unverified since " + time(finding.path("noDataSince"), clock);
    }
    String title = finding.path("title").asText();
    String mesh = finding.path("mesh").asText();
    meshes.add(mesh); // a second mesh may start during --watch
    return "%s  %s%s (%s, %s%s)%s"
        .formatted(
            time(finding.path("since"), clock),
            title.isEmpty() ? "" : title + ": ",
            finding.path("kind").asText(),
            finding.path("confidence").asText(),
            state,
            finding.has("silencedBy") ? ", silenced by " + finding.get("silencedBy").asText() : "",
            meshes.size() > 1 ? " in " + mesh : "");
  }

  /** For example {@code raft.commit on node-2, 301 ms: }; "" if the span is unknown. */
  private static String evidence(JsonNode finding, JsonNode trace) {
    return finding
        .path("evidence")
        .valueStream()
        .filter(each -> each.path("trace").equals(trace) && !each.path("span").asText().isEmpty())
        .findFirst()
        .map(
            each -> {
              String node = each.path("node").asText();
              long nanos = each.path("durationNano").asLong();
              return each.path("span").asText()
                  + (node.isEmpty() ? "" : " on " + node)
                  + (nanos == 0 ? "" : ", " + Times.text(nanos))
                  + ": ";
            })
        .orElse("");
  }

  private static Instant instant(JsonNode time) {
    return Instant.parse(time.asText());
  }

  /** The local time of day, after the date unless that is today. */
  static String time(JsonNode rfc3339, Clock clock) {
    ZonedDateTime time = instant(rfc3339).atZone(clock.getZone());
    return (time.toLocalDate().equals(LocalDate.now(clock)) ? "" : time.toLocalDate() + " ")
        + TIME.format(time);
  }
}
