package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SharedDocuments.Document;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Lets any backend look up the leader's nodes, and ask the rules to forget one or to accept
 * findings. Thread-safe.
 */
final class SharedNodes {
  static final String ACCEPT = "accept/";
  private static final String FORGET = "forget/";

  /** Longer than a replay of the feed, which would bring the node back. */
  private static final Duration RETENTION = Duration.ofNanos(3 * SpanFeedReader.REPLAY);

  private final JsonDocuments documents;

  SharedNodes(JsonDocuments documents) {
    this.documents = documents;
  }

  static ObjectNode namesToJson(Map<MeshId, SortedSet<String>> names) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ObjectNode meshes = json.putObject("meshes");
    names.forEach((mesh, nodes) -> nodes.forEach(meshes.putArray(mesh.name())::add));
    return json;
  }

  boolean contains(MeshId mesh, String node) {
    return documents.read(LeaderTerm.NODES, json -> json.path("meshes").path(mesh.name())).stream()
        .flatMap(JsonNode::valueStream)
        .anyMatch(name -> name.asText().equals(node));
  }

  void forget(MeshId mesh, String node) {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("mesh", mesh.name()).put("node", node);
    documents.write(FORGET + UUID.randomUUID(), 1, JsonDocuments.text(json), RETENTION);
  }

  void accept(List<Finding> findings, String by) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("by", by);
    json.set("findings", FindingJson.write(findings));
    documents.write(ACCEPT + UUID.randomUUID(), 1, JsonDocuments.text(json), RETENTION);
  }

  /**
   * Passes each new request to the rules.
   *
   * @param known the keys of the requests seen so far; updated by this method
   */
  void pollRequests(
      SharedDocuments.Listing listing, long now, Set<String> known, RuleEvaluator to) {
    for (Document each : listing.byKey().values()) {
      boolean isAccept = each.key().startsWith(ACCEPT);
      if ((isAccept || each.key().startsWith(FORGET)) && !known.contains(each.key())) {
        long at = now - each.ageMillis() * Times.MILLI;
        documents
            .read(each, json -> isAccept ? acceptAt(at, json) : forgetAt(at, json))
            .ifPresent(it -> it.accept(to));
        known.add(each.key());
      }
    }
    known.retainAll(listing.byKey().keySet());
  }

  private static Consumer<RuleEvaluator> forgetAt(long at, JsonNode json) {
    MeshId mesh = new MeshId(json.required("mesh").asText());
    String node = json.required("node").asText();
    return rules -> rules.forget(mesh, node, at);
  }

  private static Consumer<RuleEvaluator> acceptAt(long at, JsonNode json) {
    List<Finding> findings =
        json.required("findings").valueStream().map(FindingJson::read).toList();
    String by = json.required("by").asText();
    return rules -> findings.forEach(each -> rules.accept(each.report().findingKey(), by, at));
  }
}
