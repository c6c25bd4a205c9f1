package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.common.Printable;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON of a verdict as tables for a terminal. */
record StatusText(JsonNode verdict, Clock clock, URI page) {
  /** What fits on a screen. Services that are not OK are never left out. */
  private static final int MAX_SERVICES = 20;

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add((upper(verdict, "state") + "  " + verdict.path("reason").asText()).strip());
    verdict
        .path("clusters")
        .valueStream()
        .collect(Collectors.groupingBy(StatusText::labels, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(alike -> lines.addAll(table("CLUSTER", alike)));
    lines.addAll(services());
    lines.addAll(incidents());
    return lines.stream().map(Printable::line).collect(Collectors.joining(System.lineSeparator()));
  }

  private List<String> services() {
    List<JsonNode> all = verdict.path("services").valueStream().toList();
    long faulty =
        all.stream()
            .filter(each -> each.path("expected").asBoolean())
            .filter(each -> !each.path("state").asText().equals("ok"))
            .count();
    List<JsonNode> shown = all.stream().limit(Math.max(MAX_SERVICES, faulty)).toList();
    List<String> lines = new ArrayList<>(shown.isEmpty() ? List.of() : table("SERVICE", shown));
    long omitted = verdict.path("serviceCount").asLong() - shown.size();
    if (omitted > 0) {
      lines.add("and " + omitted + " more, none of them worse");
    }
    return lines;
  }

  private List<String> incidents() {
    List<String> lines = new ArrayList<>();
    for (JsonNode each :
        verdict
            .path("incidents")
            .valueStream()
            .sorted(Comparator.comparing(IncidentText::severity).reversed())
            .toList()) {
      if (lines.isEmpty()) {
        lines.add("");
      }
      lines.add(
          "%-10s%s  (%s)  %s"
              .formatted(
                  upper(each, "severity"),
                  each.path("title").asText(),
                  FindingText.openSince(
                      each.path("state"), each.path("since"), each.path("noDataSince"), clock),
                  IncidentText.link(page, each.path("id"))));
    }
    return lines;
  }

  private static List<String> labels(JsonNode item) {
    return item.path("figures").valueStream().map(each -> upper(each, "label")).toList();
  }

  /** An empty line, the heading, and a row for each item. All have the same figures. */
  private List<String> table(String heading, List<JsonNode> items) {
    boolean hasReasons = items.stream().anyMatch(each -> !each.path("reason").asText().isEmpty());
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(heading, "STATE", labels(items.get(0)), hasReasons ? "REASON" : ""));
    for (JsonNode each : items) {
      rows.add(
          row(
              name(each),
              upper(each, "state"),
              each.path("figures").findValuesAsText("text"),
              each.path("reason").asText()));
    }
    return Stream.concat(Stream.of(""), rows.stream().map(row -> aligned(row, rows))).toList();
  }

  private static List<String> row(String name, String state, List<String> figures, String reason) {
    return Stream.of(List.of(name, state), figures, List.of(reason))
        .flatMap(List::stream)
        .map(Printable::line)
        .toList();
  }

  /** The figures are aligned to the right. */
  private static String aligned(List<String> row, List<List<String>> rows) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size() - 1; i++) {
      int column = i;
      int width = rows.stream().mapToInt(each -> each.get(column).length()).max().orElseThrow();
      String padding = " ".repeat(width - row.get(i).length());
      line.append(i < 2 ? row.get(i) + padding : padding + row.get(i)).append("  ");
    }
    return line.append(row.get(row.size() - 1)).toString().stripTrailing();
  }

  /** With several meshes, a name has its own as a suffix; the default only to be unambiguous. */
  private String name(JsonNode item) {
    String name = item.path("name").asText();
    String mesh = item.path("mesh").asText();
    List<String> meshes = verdict.path("meshes").valueStream().map(JsonNode::asText).toList();
    boolean isClear = name.equals(mesh) || (mesh.equals("default") && !meshes.contains(name));
    return isClear || meshes.size() == 1 ? name : name + "@" + mesh;
  }

  private static String upper(JsonNode json, String field) {
    return json.path(field).asText().toUpperCase(Locale.ROOT);
  }
}
