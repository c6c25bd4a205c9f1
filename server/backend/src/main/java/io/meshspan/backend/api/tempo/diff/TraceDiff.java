package io.meshspan.backend.api.tempo.diff;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The spans of two traces, matched by service, name and kind. */
record TraceDiff(
    List<SpanNode> base,
    List<SpanNode> compare,
    List<Modified> modified,
    List<SpanNode> added,
    List<SpanNode> removed) {
  private static final Pattern ID_IN_NAME =
      Pattern.compile("\\b(\\d{6,}|\\p{XDigit}[\\p{XDigit}-]{7,})\\b");

  record Modified(SpanNode before, SpanNode after, List<SpanChange> changes) {}

  record Warning(String code, String message) {}

  /** Of several candidates, the first with an equal parent is matched, else the first. */
  static TraceDiff of(List<SpanNode> base, List<SpanNode> compare) {
    Map<SpanNode.Key, Set<SpanNode>> byKey = index(base, node -> node.key);
    Map<SpanNode.Edge, Set<SpanNode>> byEdge = index(base, SpanNode::edge);
    List<Modified> modified = new ArrayList<>();
    List<SpanNode> added = new ArrayList<>();
    for (SpanNode node : compare) {
      Set<SpanNode> candidates = byEdge.getOrDefault(node.edge(), Set.of());
      if (candidates.isEmpty() || node.parent.isEmpty()) {
        candidates = byKey.getOrDefault(node.key, Set.of());
      }
      if (candidates.isEmpty()) {
        added.add(node);
        continue;
      }
      SpanNode match = candidates.iterator().next();
      byKey.get(match.key).remove(match);
      byEdge.get(match.edge()).remove(match);
      List<SpanChange> changes = SpanChange.between(match, node);
      if (!changes.isEmpty()) {
        modified.add(new Modified(match, node, changes));
      }
    }
    List<SpanNode> removed =
        base.stream().filter(node -> byKey.get(node.key).contains(node)).toList();
    return new TraceDiff(base, compare, modified, added, removed);
  }

  private static <K> Map<K, Set<SpanNode>> index(List<SpanNode> nodes, Function<SpanNode, K> key) {
    return nodes.stream()
        .collect(Collectors.groupingBy(key, Collectors.toCollection(LinkedHashSet::new)));
  }

  int matched() {
    return compare.size() - added.size();
  }

  /** The statistics that all formats have. */
  ObjectNode stats() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("matchedSpans", matched())
        .put("modifiedSpans", modified.size())
        .put("addedSpans", added.size())
        .put("removedSpans", removed.size())
        .put("fieldChanges", changes("field"))
        .put("attributeChanges", changes("attribute"));
  }

  private long changes(String type) {
    return modified.stream()
        .flatMap(each -> each.changes().stream())
        .filter(change -> change.target().type().equals(type))
        .count();
  }

  List<Warning> warnings() {
    List<Warning> warnings = new ArrayList<>();
    Stream.concat(base.stream(), compare.stream())
        .map(node -> node.key.name())
        .filter(ID_IN_NAME.asPredicate())
        .findFirst()
        .map(
            name ->
                "spans are matched by name, and \""
                    + name
                    + "\" seems to contain an id: put ids into attributes")
        .ifPresent(message -> warnings.add(new Warning("high_cardinality_span_name", message)));
    addWarnings("base", base, warnings);
    addWarnings("compare", compare, warnings);
    return warnings;
  }

  private static void addWarnings(String side, List<SpanNode> nodes, List<Warning> warnings) {
    long invalid = nodes.stream().filter(node -> !node.hasDuration()).count();
    if (invalid > 0) {
      warnings.add(
          new Warning(
              "invalid_duration", side + " trace: spans that end before they start: " + invalid));
    }
    long repeated =
        nodes.size() - nodes.stream().map(node -> node.span.spanId()).distinct().count();
    if (repeated > 0) {
      warnings.add(
          new Warning(
              "duplicate_span_id", side + " trace: spans with the id of another: " + repeated));
    }
  }
}
