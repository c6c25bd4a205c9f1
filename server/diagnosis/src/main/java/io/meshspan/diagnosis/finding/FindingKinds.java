package io.meshspan.diagnosis.finding;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The kinds of finding and the span names that the registry declares.
 *
 * @param spans the names of all typed spans
 */
public record FindingKinds(Map<String, FindingKind> byName, Set<String> spans) {
  private static final FindingKinds OF_BUILD = readBundled();

  /** The kinds in the registry that is part of this build. */
  public static FindingKinds ofBuild() {
    return OF_BUILD;
  }

  private static FindingKinds readBundled() {
    try (InputStream json =
        FindingKinds.class.getResourceAsStream("/io/meshspan/conventions/registry.json")) {
      return of(new ObjectMapper().readTree(json));
    } catch (IOException e) {
      throw new UncheckedIOException("the convention registry in this build cannot be read", e);
    }
  }

  /** Adds the kinds that an operator declares. */
  public FindingKinds with(List<FindingKind> own) {
    Map<String, FindingKind> all = new LinkedHashMap<>(byName);
    own.forEach(each -> all.put(each.name(), each));
    return new FindingKinds(Collections.unmodifiableMap(all), spans);
  }

  /**
   * What to check. The finding of an operator's rule has it as a note, since the rule may be gone.
   */
  public String checkOf(FindingReport report) {
    return report.notes().stream()
        .filter(each -> each.type() == Note.Type.CHECK)
        .map(Note::sentence)
        .findFirst()
        .orElse(get(report.kind()).check());
  }

  /** Reads {@code registry.json}. */
  public static FindingKinds of(JsonNode registry) {
    Map<String, FindingKind> kinds = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> each : registry.path("findings").properties()) {
      kinds.put(each.getKey(), FindingKind.of(each.getKey(), each.getValue()));
    }
    return new FindingKinds(
        Collections.unmodifiableMap(kinds),
        registry.path("spans").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()));
  }

  /**
   * Returns a kind, or a placeholder if this build does not declare it. Stored findings may have
   * such kinds.
   */
  public FindingKind get(String name) {
    FindingKind kind = byName.get(name);
    return kind != null ? kind : FindingKind.of(name, JsonNodeFactory.instance.objectNode());
  }
}
