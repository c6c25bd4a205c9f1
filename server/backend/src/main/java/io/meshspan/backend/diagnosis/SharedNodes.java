package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

/** Lets any backend look up the leader's nodes, and ask the rules to forget one. Thread-safe. */
final class SharedNodes {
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

  /**
   * Passes each new request to forget a node to the consumer.
   *
   * @param known the keys of the requests seen so far; updated by this method
   */
  void pollForgetRequests(
      SharedDocuments.Listing listing,
      long now,
      Set<String> known,
      Consumer<RuleEvaluator.ForgetRequest> to) {
    List<Document> requests = JsonDocuments.withPrefix(FORGET, listing).toList();
    for (Document each : requests) {
      if (known.add(each.key())) {
        long at = now - each.ageMillis() * Times.MILLI;
        documents.read(each, json -> request(json, at)).ifPresent(to);
      }
    }
    known.retainAll(listing.byKey().keySet());
  }

  private static RuleEvaluator.ForgetRequest request(JsonNode json, long at) {
    return new RuleEvaluator.ForgetRequest(
        new MeshId(json.required("mesh").asText()), json.required("node").asText(), at);
  }
}
