package io.meshspan.diagnosis.summary;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes findings together with the coverage. */
public final class SummaryJson {
  /** The reason in {@code notWatched} if the requested mesh has neither nodes nor findings. */
  public static final String UNKNOWN_MESH = "unknown_mesh";

  private static final int MAX_NAMED_MESHES = 20;

  private final SortedMap<String, Integer> meshes = new TreeMap<>();
  private final Coverage coverage;

  /**
   * @param findings all findings, since a mesh may have findings but no nodes any more
   */
  public SummaryJson(List<Finding> findings, Coverage coverage) {
    this.coverage = coverage;
    findings.forEach(each -> meshes.put(each.report().mesh().name(), 0));
    coverage.nodesByMesh().forEach((mesh, nodes) -> meshes.put(mesh.name(), nodes));
  }

  /** The meshes with nodes or findings, by name. */
  public List<MeshId> meshes() {
    return meshes.keySet().stream().map(MeshId::new).toList();
  }

  /** Returns the message for an unknown mesh, which lists the known ones. */
  public String unknownMesh(String name) {
    List<String> names = meshes.keySet().stream().limit(MAX_NAMED_MESHES).toList();
    return "there is no mesh \""
        + name
        + (names.isEmpty()
            ? "\"; no node is watched yet"
            : "\"; the meshes are "
                + String.join(", ", names)
                + (meshes.size() > names.size() ? ", …" : ""));
  }

  /**
   * Writes the document.
   *
   * @param silencedBy ids of silences, by the ids of findings
   * @param settings give the incidents their severities and runbooks
   * @param mesh selects the incidents with a finding in it, and the nodes that are counted
   */
  public ObjectNode write(
      List<Finding> shown,
      Map<Long, String> silencedBy,
      RuleSettings settings,
      Optional<String> mesh) {
    int all = meshes.values().stream().mapToInt(Integer::intValue).sum();
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("nodes", mesh.map(name -> meshes.getOrDefault(name, 0)).orElse(all))
            .put("forming", coverage.isForming());
    ArrayNode findings = json.putArray("findings");
    Set<Long> incidents =
        shown.stream()
            .filter(each -> isIn(mesh, each))
            .map(Finding::incident)
            .collect(Collectors.toSet());
    List<Finding> selected =
        shown.stream().filter(each -> incidents.contains(each.incident())).toList();
    Map<Long, IncidentFields> byRoot =
        new IncidentDescriber(settings.registered(), settings, silencedBy.keySet())
            .byRoot(selected);
    selected.forEach(
        each -> findings.add(write(each, Optional.ofNullable(silencedBy.get(each.id())), byRoot)));
    json.putArray("incidents")
        .addAll(byRoot.values().stream().map(IncidentFields::toJson).toList());
    ArrayNode sizes = json.putArray("meshes");
    meshes.forEach((name, nodes) -> sizes.addObject().put("name", name).put("nodes", nodes));
    ArrayNode notWatched = json.putArray("notWatched");
    // Not an error: the store may know a mesh that has sent nothing since the backend started.
    mesh.filter(name -> !meshes.containsKey(name))
        .ifPresent(name -> add(notWatched, UNKNOWN_MESH, 1, unknownMesh(name)));
    coverage
        .blindSpots()
        .forEach(each -> add(notWatched, each.reason().label(), each.count(), each.sentence()));
    ArrayNode entryPoints = json.putArray("entryPoints");
    coverage.entryPoints().stream()
        .filter(each -> mesh.map(each.mesh().name()::equals).orElse(true))
        .forEach(each -> entryPoints.add(each.toJson()));
    ArrayNode rules = json.putArray("rules");
    coverage
        .rules()
        .forEach(
            each ->
                rules
                    .addObject()
                    .put("name", each.name())
                    .put("healthy", each.isHealthy())
                    .put("failures", each.failures())
                    .put("lastError", each.lastError()));
    return json;
  }

  /**
   * Writes one finding, with the id of the silence that mutes it. A root has its incident's fields.
   */
  public static ObjectNode write(
      Finding finding, Optional<String> silence, Map<Long, IncidentFields> byRoot) {
    ObjectNode json = FindingJson.write(finding);
    silence.ifPresent(id -> json.put("silencedBy", id));
    return byRoot.containsKey(finding.id()) ? byRoot.get(finding.id()).addTo(json) : json;
  }

  /** Whether a finding is in a mesh; empty stands for all meshes. */
  public static boolean isIn(Optional<String> mesh, Finding finding) {
    return mesh.map(finding.report().mesh().name()::equals).orElse(true);
  }

  private static void add(ArrayNode notWatched, String reason, long count, String sentence) {
    notWatched.addObject().put("reason", reason).put("count", count).put("sentence", sentence);
  }
}
