package io.meshspan.backend.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The registry's declarations for the diagnosis.
 *
 * @param spans the names of all typed spans
 */
public record FindingKinds(Map<String, FindingKind> byName, Set<String> spans) {
  /** Reads {@code registry.json}. */
  public static FindingKinds of(JsonNode registry) {
    Map<String, FindingKind> kinds = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> each : registry.path("findings").properties()) {
      JsonNode json = each.getValue();
      kinds.put(
          each.getKey(),
          new FindingKind(
              each.getKey(),
              json.path("check").asText(),
              json.path("sentence").asText(),
              json.path("evidence").valueStream().map(Evidence::of).toList(),
              json.path("explains").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
              (long) (json.path("lag").asDouble() * 1e9)));
    }
    return new FindingKinds(
        kinds,
        registry.path("spans").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()));
  }

  /** A stored finding may have a kind that this build does not declare. */
  public FindingKind get(String name) {
    FindingKind kind = byName.get(name);
    return kind != null ? kind : new FindingKind(name, "", "", List.of(), Set.of(), 0);
  }
}
