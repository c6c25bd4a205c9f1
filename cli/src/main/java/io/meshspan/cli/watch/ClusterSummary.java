package io.meshspan.cli.watch;

import static io.meshspan.cli.input.SpanInputs.count;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.findings.DiagnosisClient;
import io.meshspan.cli.findings.FindingText;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.model.consumers.ConsumerCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A cluster's brokers, topics, groups and findings, with the fields of the JSON routes. */
record ClusterSummary(JsonNode json) {
  private static final int MAX_LINES = 10;

  static ClusterSummary read(DiagnosisClient client, String cluster, String namespace) {
    JsonNode consumers = client.cluster("consumers?limit=" + ConsumerCluster.MAX_GROUPS, namespace);
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("cluster", cluster);
    client.cluster("replication", namespace).path("brokers").forEach(json.putArray("brokers")::add);
    json.put("topicCount", consumers.path("topicCount").asInt());
    consumers.path("topics").forEach(json.putArray("topics")::add);
    consumers.path("groups").forEach(json.putArray("groups")::add);
    json.findParents("steps").forEach(each -> ((ObjectNode) each).remove("steps")); // for charts
    return new ClusterSummary(json.setAll((ObjectNode) client.findings(Optional.empty())));
  }

  int exitCode() {
    List<String> open =
        json.path("findings")
            .valueStream()
            .filter(each -> !each.hasNonNull("until") && !each.has("silencedBy"))
            .map(each -> each.path("confidence").asText())
            .toList();
    if (!open.stream().allMatch("possible"::equals)) {
      return 3;
    } else if (FindingText.hasGaps(json)) {
      return 5;
    }
    return open.isEmpty() ? 0 : 4;
  }

  String text() {
    return section("broker", each -> each.path("state").asText())
        + section("topic", each -> count(each.path("partitionCount").asLong(), "partition"))
        + section("group", each -> members(each) + lag(each));
  }

  private String section(String noun, Function<JsonNode, String> details) {
    JsonNode items = json.path(noun + "s");
    int total = json.path(noun + "Count").asInt(items.size());
    StringBuilder text = new StringBuilder("%s%n".formatted(count(total, noun)));
    for (JsonNode each : items.valueStream().limit(MAX_LINES).toList()) {
      String name = Printable.line(each.path("name").asText());
      text.append("  %-30s  %s%n".formatted(name, Printable.line(details.apply(each))));
    }
    String rest = total > MAX_LINES ? "  and %d more%n".formatted(total - MAX_LINES) : "";
    return text + rest + System.lineSeparator();
  }

  private static String members(JsonNode group) {
    return group.has("memberCount")
        ? count(group.get("memberCount").asLong(), "member")
        : "members unknown";
  }

  private static String lag(JsonNode group) {
    long seconds = Math.round(group.path("lagSeconds").asDouble());
    String time =
        seconds < 3_600
            ? Times.text(seconds * Times.SECOND)
            : seconds / 3_600 + " h " + seconds / 60 % 60 + " min";
    String about = group.path("lagEstimated").asBoolean() ? ", about " : ", ";
    String age = (group.path("lagLowerBound").asBoolean() ? ", at least " : about) + time;
    String records = count(group.path("lagRecords").asLong(), "record");
    return ", lag " + (group.has("lagRecords") ? records : "unknown") + (seconds > 0 ? age : "");
  }
}
