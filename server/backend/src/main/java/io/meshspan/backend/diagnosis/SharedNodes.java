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

/** Lets any backend ask for the speaker's nodes, and have one forgotten. Thread-safe. */
final class SharedNodes {
  private static final String FORGET = "forget/";

  /** Longer than a replay, which would bring the node back. */
  private static final Duration KEPT = Duration.ofNanos(3 * Follower.REPLAY);

  private final Documents documents;

  SharedNodes(Documents documents) {
    this.documents = documents;
  }

  static ObjectNode namesToJson(Map<MeshId, SortedSet<String>> names) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ObjectNode meshes = json.putObject("meshes");
    names.forEach((mesh, nodes) -> nodes.forEach(meshes.putArray(mesh.name())::add));
    return json;
  }

  boolean contains(MeshId mesh, String node) {
    return documents
        .read(TermDocuments.NODES, json -> json.path("meshes").path(mesh.name()))
        .stream()
        .flatMap(JsonNode::valueStream)
        .anyMatch(name -> name.asText().equals(node));
  }

  void forget(MeshId mesh, String node) {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("mesh", mesh.name()).put("node", node);
    documents.write(FORGET + UUID.randomUUID(), 1, Documents.text(json), KEPT);
  }

  /**
   * Passes on the requests to forget a node that are new.
   *
   * @param known the keys of the others; is updated
   */
  void newRequests(
      SharedDocuments.Listing listing, long now, Set<String> known, Consumer<Evaluator.Forget> to) {
    List<Document> requests = Documents.below(FORGET, listing).toList();
    for (Document each : requests) {
      if (known.add(each.key())) {
        long at = now - each.ageMillis() * Times.MILLI;
        documents.read(each, json -> request(json, at)).ifPresent(to);
      }
    }
    known.retainAll(listing.byKey().keySet());
  }

  private static Evaluator.Forget request(JsonNode json, long at) {
    return new Evaluator.Forget(
        new MeshId(json.required("mesh").asText()), json.required("node").asText(), at);
  }
}
