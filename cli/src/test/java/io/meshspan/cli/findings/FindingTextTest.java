package io.meshspan.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FindingTextTest {
  private static final String TIME = "2026-01-01T10:00:00Z";

  private final ObjectNode summary = JsonNodeFactory.instance.objectNode();

  private ObjectNode finding(int id, Integer cause) {
    ObjectNode finding = summary.withArray("findings").addObject();
    finding.put("id", id).put("incident", 1).put("cause", cause).put("since", TIME);
    return finding.put("sentence", "Finding " + id + ".");
  }

  private List<String> lines() {
    return new FindingText(summary, Clock.systemUTC(), Optional.empty()).ofAll().lines().toList();
  }

  @Test
  void anIncidentBeginsWithItsFieldsAndEndsWithItsConsequences() {
    finding(1, 2).put("kind", "lag").put("confidence", "possible");
    ObjectNode root =
        finding(2, null).put("kind", "slow").put("confidence", "likely").put("until", TIME);
    root.put("severity", "critical").put("incidentTitle", "Slow: db").put("state", "resolved");
    root.put("incidentSince", TIME).put("incidentUntil", TIME).put("rootCause", "A scan.");
    root.put("impact", "All fail.").put("nextStep", "Add an index.").put("command", "show\u001b");
    root.put("runbook", "https://example.com/slow");
    root.putArray("incidentEvidence").addObject().put("sentence", "It logged.");

    assertThat(
            lines().stream()
                .map(
                    line ->
                        line.replaceAll("[-\\d]* ?\\d\\d:\\d\\d:\\d\\d", " TIME")
                            .replaceAll(" +TIME", " TIME")))
        .containsExactly(
            "CRITICAL  Slow: db  (resolved after 0 s, began TIME)",
            "Cause     A scan.",
            "Impact    All fail.",
            "Next      Add an index.",
            "          $ show\\u001b",
            "Runbook   https://example.com/slow",
            "Evidence  It logged.",
            "Finding TIME  slow (likely, resolved after 0 s)",
            "          Finding 2.",
            "Led to TIME  lag (possible, open)",
            "            Finding 1.",
            "",
            "1 incident, 0 open. Watched 0 nodes.");
  }

  private void incident(int id, String severity, String until) {
    ObjectNode root = finding(id, null).put("incident", id).put("severity", severity);
    root.put("incidentTitle", "Fault " + id).put("state", until == null ? "open" : "resolved");
    root.put("incidentSince", TIME).put("incidentUntil", until).put("until", until);
    root.put("rootCause", "A scan.").put("nextStep", "Add an index.");
    root.putArray("incidentEvidence").addObject().put("sentence", "It logged.");
  }

  private List<String> summaryLines(IncidentSelection selection) {
    Clock clock = Clock.fixed(Instant.parse(TIME), ZoneOffset.UTC);
    return new FindingText(summary, clock, Optional.of(URI.create("https://page/")))
        .of(selection, FindingText.Detail.SUMMARY)
        .lines()
        .toList();
  }

  @Test
  void openIncidentsComeFirstAndAResolvedOneHasOneLine() {
    incident(1, "critical", "2026-01-01T10:00:30Z");
    incident(2, "critical", null);
    incident(3, "info", "2026-01-01T10:01:00Z");
    incident(4, "warning", null);

    assertThat(summaryLines(IncidentSelection.ALL))
        .containsExactly(
            "CRITICAL  Fault 2  (open since 10:00:00)",
            "Cause     A scan.",
            "Next      Add an index.",
            "Link      https://page/incident/2",
            "",
            "WARNING   Fault 4  (open since 10:00:00)",
            "Cause     A scan.",
            "Next      Add an index.",
            "Link      https://page/incident/4",
            "",
            "INFO      Fault 3  (resolved after 60 s, began 10:00:00)  https://page/incident/3",
            "CRITICAL  Fault 1  (resolved after 30 s, began 10:00:00)  https://page/incident/1",
            "",
            "4 incidents, 2 open. Watching 0 nodes. For details, add --verbose.");
    Optional<Instant> since = Optional.of(Instant.parse("2026-01-01T10:00:45Z"));
    assertThat(String.join("\n", summaryLines(new IncidentSelection(false, since))))
        .contains("Fault 2", "Fault 3", "3 incidents, 2 open.")
        .doesNotContain("Fault 1");
  }

  @Test
  void anIncidentIsCalledSilencedOnlyIfNoConsequenceAlerts() {
    incident(1, "critical", null);
    ((ObjectNode) summary.at("/findings/0")).put("silencedBy", "5f0c");
    ObjectNode consequence = finding(2, 1);
    assertThat(summaryLines(IncidentSelection.ALL).get(0)).doesNotContain("silenced");

    consequence.put("silencedBy", "5f0c");
    assertThat(summaryLines(IncidentSelection.ALL).get(0)).endsWith("silenced by 5f0c)");
  }

  @Test
  void manyResolvedIncidentsDoNotFillTheScreenUnlessAskedFor() {
    IntStream.rangeClosed(1, 25).forEach(id -> incident(id, "warning", TIME));

    assertThat(summaryLines(IncidentSelection.ALL))
        .hasSize(23)
        .anyMatch(it -> it.startsWith("and 5 older"));
    assertThat(summaryLines(new IncidentSelection(false, Optional.of(Instant.EPOCH)))).hasSize(27);
    assertThat(summaryLines(new IncidentSelection(true, Optional.empty())))
        .containsExactly("No open incidents. Watching 0 nodes.");
  }

  @Test
  void evidenceIsLabelledAndCannotSteerTheTerminal() {
    ObjectNode finding = finding(1, null);
    finding.withArray("notes").addObject().put("type", "evidence").put("sentence", "a\u001b[2J\nb");

    assertThat(new FindingText(summary, Clock.systemUTC(), Optional.empty()).of(finding).lines())
        .contains("  Evidence: a\\u001b[2J b");
  }

  @Test
  void anIncidentShowsAChangeOnce() {
    incident(1, "critical", null);
    for (ObjectNode each : List.of((ObjectNode) summary.at("/findings/0"), finding(2, 1))) {
      each.withArray("changes").addObject().put("at", TIME).put("sentence", "kafka-3 started.");
    }
    assertThat(lines()).filteredOn(line -> line.endsWith("kafka-3 started.")).hasSize(1);
  }
}
