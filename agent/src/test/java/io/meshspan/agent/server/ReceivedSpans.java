package io.meshspan.agent.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/** What the backend has of a cluster. Lists of spans are ordered by their start. */
final class ReceivedSpans {
  /** A finding that was not withdrawn. */
  record Finding(String id, String kind, List<String> subjects, String incident, boolean isOpen) {}

  private final TestBed testBed;

  ReceivedSpans(TestBed testBed) {
    this.testBed = testBed;
  }

  /** A node's spans with a name. */
  List<ReceivedSpan> of(String node, String name) throws IOException, InterruptedException {
    return testBed.spans(name).stream().filter(span -> nodeOf(span).equals(node)).toList();
  }

  List<ReceivedSpan> of(String node, String name, Instant since)
      throws IOException, InterruptedException {
    long nanos = ChronoUnit.NANOS.between(Instant.EPOCH, since);
    return of(node, name).stream().filter(span -> span.endEpochNanos() >= nanos).toList();
  }

  ReceivedSpan latest(String node, String name) throws IOException, InterruptedException {
    return of(node, name).stream()
        .reduce((earlier, later) -> later)
        .orElseThrow(() -> new AssertionError(node + " has sent no " + name));
  }

  List<ReceivedSpan> childrenOf(ReceivedSpan parent, String name)
      throws IOException, InterruptedException {
    return testBed.spans(name).stream()
        .filter(span -> span.parentSpanId().equals(parent.spanId()))
        .toList();
  }

  /** The spans with a name whose links the backend resolves to a span, as the page shows them. */
  List<ReceivedSpan> linkingTo(ReceivedSpan target, String name)
      throws IOException, InterruptedException {
    List<String> traces =
        elements(testBed.query("/api/meshspan/traces/" + target.traceId()).path("spans")).stream()
            .filter(span -> span.path("spanId").asText().equals(target.spanId()))
            .flatMap(span -> span.path("linkedFrom").findValuesAsText("traceId").stream())
            .toList();
    return testBed.spans(name).stream().filter(span -> traces.contains(span.traceId())).toList();
  }

  /** A node's latest word on each peer, such as {@code up} or {@code down closed}. */
  Map<String, String> linksOf(String node) throws IOException, InterruptedException {
    List<ReceivedSpan> starts = of(node, "mesh.node_start");
    long startedAt = starts.isEmpty() ? 0 : starts.get(starts.size() - 1).startEpochNanos();
    Map<String, String> links = new HashMap<>();
    for (ReceivedSpan change : of(node, "mesh.link_change")) {
      if (change.startEpochNanos() >= startedAt) {
        links.put((String) change.attributes().get("mesh.peer.id"), stateOf(change));
      }
    }
    return links;
  }

  static String stateOf(ReceivedSpan linkChange) {
    Map<String, Object> link = linkChange.attributes();
    return (link.get("mesh.link.state") + " " + link.getOrDefault("mesh.link.reason", "")).trim();
  }

  List<Finding> findings() throws IOException, InterruptedException {
    return elements(testBed.query("/api/meshspan/findings").required("findings")).stream()
        .filter(json -> !json.path("withdrawn").asBoolean())
        .map(
            json ->
                new Finding(
                    json.required("id").asText(),
                    json.path("kind").asText(),
                    elements(json.path("subjects")).stream().map(JsonNode::asText).toList(),
                    json.path("incident").asText(),
                    json.path("until").isNull()))
        .toList();
  }

  static String nodeOf(ReceivedSpan span) {
    Object inResource = span.resource().getOrDefault("mesh.node.id", "");
    return (String) span.attributes().getOrDefault("mesh.node.id", inResource);
  }

  static long number(ReceivedSpan span, String attribute) {
    return (Long) span.attributes().getOrDefault(attribute, -1L);
  }

  private static List<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }
}
