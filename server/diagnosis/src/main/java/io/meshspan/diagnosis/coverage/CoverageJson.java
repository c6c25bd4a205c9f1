package io.meshspan.diagnosis.coverage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.store.node.MeshId;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Serializes {@link Coverage} for other backends. */
public final class CoverageJson {
  private CoverageJson() {}

  public static ObjectNode write(Coverage coverage) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("forming", coverage.isForming());
    ObjectNode meshes = json.putObject("meshes");
    coverage.nodesByMesh().forEach((mesh, nodes) -> meshes.put(mesh.name(), nodes));
    ObjectNode blindSpots = json.putObject("blindSpots");
    ObjectNode sentences = json.putObject("sentences");
    for (BlindSpot each : coverage.blindSpots()) {
      if (each.reason() == BlindSpot.Reason.WATCHER_GAPS) {
        json.withArray("watcherGaps").add(each.sentence());
      } else {
        blindSpots.put(each.reason().label(), each.count());
        sentences.put(each.reason().label(), each.sentence());
      }
    }
    ArrayNode rules = json.putArray("rules");
    for (RuleHealth each : coverage.rules()) {
      rules
          .addArray()
          .add(each.name())
          .add(each.failures())
          .add(each.lastError())
          .add(each.isHealthy());
    }
    coverage.entryPoints().forEach(each -> json.withArray("entryPoints").add(each.toJson()));
    return json;
  }

  /** Parses coverage. Ignores blind spots that this version does not know. */
  public static Coverage read(JsonNode json) {
    SortedMap<MeshId, Integer> meshes = new TreeMap<>();
    json.path("meshes").forEachEntry((name, nodes) -> meshes.put(new MeshId(name), nodes.asInt()));
    var gaps = json.path("watcherGaps").valueStream().map(gap -> BlindSpot.ofWatcher(gap.asText()));
    var counted =
        Stream.of(BlindSpot.Reason.values())
            .map(each -> blindSpot(each, json))
            .filter(each -> each.count() > 0);
    return new Coverage(
        meshes,
        json.path("forming").asBoolean(),
        Stream.concat(gaps, counted).toList(),
        json.path("rules").valueStream().map(CoverageJson::rule).toList(),
        json.path("entryPoints").valueStream().map(EntrySummary::ofJson).toList());
  }

  private static BlindSpot blindSpot(BlindSpot.Reason reason, JsonNode json) {
    long count = json.path("blindSpots").path(reason.label()).asLong();
    return new BlindSpot(reason, count, json.path("sentences").path(reason.label()).asText());
  }

  private static RuleHealth rule(JsonNode row) {
    return new RuleHealth(
        row.path(0).asText(), row.path(1).asLong(), row.path(2).asText(), row.path(3).asBoolean());
  }
}
