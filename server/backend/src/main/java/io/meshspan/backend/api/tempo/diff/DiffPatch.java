package io.meshspan.backend.api.tempo.diff;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Every change, span by span. Elements are built while they are written: paths can be long. */
record DiffPatch(
    String version,
    Side base,
    Side compare,
    ObjectNode stats,
    Iterable<ObjectNode> modified,
    Iterable<ObjectNode> added,
    Iterable<ObjectNode> removed,
    List<TraceDiff.Warning> warnings) {
  static final String FORMAT = "trace-patch-v0";

  /** The paths of a chain of spans grow with the square of its length. */
  private static final long MAX_PATH_ELEMENTS = 20_000_000;

  record Side(String traceId, int spanCount) {
    Side(List<SpanNode> nodes) {
      this(nodes.get(0).span.traceId().hex(), nodes.size());
    }
  }

  static DiffPatch of(TraceDiff diff) {
    Stream<SpanNode> listed =
        Stream.concat(
            diff.modified().stream().map(TraceDiff.Modified::after),
            Stream.concat(diff.added().stream(), diff.removed().stream()));
    if (listed.mapToLong(node -> node.depth).sum() > MAX_PATH_ELEMENTS) {
      throw new InvalidParameterException(
          "the traces are too deep for a patch: use the format " + DiffSummary.FORMAT);
    }
    return new DiffPatch(
        FORMAT,
        new Side(diff.base()),
        new Side(diff.compare()),
        diff.stats()
            .put("spanCountA", diff.base().size())
            .put("spanCountB", diff.compare().size())
            .put("eventChanges", 0)
            .put("truncated", false),
        lazily(
            diff.modified(),
            each ->
                object()
                    .putPOJO("span", reference(each.after()))
                    .putPOJO("changes", each.changes())),
        lazily(diff.added(), DiffPatch::addition),
        lazily(diff.removed(), node -> wholeSpan(node, object().putPOJO("path", node.path()))),
        diff.warnings());
  }

  private static <T> Iterable<ObjectNode> lazily(List<T> list, Function<T, ObjectNode> element) {
    return () -> list.stream().map(element).iterator();
  }

  private static ObjectNode addition(SpanNode node) {
    ObjectNode target = object().put("index", node.index);
    node.parent.ifPresent(parent -> target.putPOJO("parentPath", parent.path()));
    return wholeSpan(node, target);
  }

  private static ObjectNode wholeSpan(SpanNode node, ObjectNode target) {
    return object()
        .putPOJO("target", target.put("type", "span"))
        .putPOJO(
            "span",
            reference(node)
                .put("duration_nanos", node.span.durationNanos())
                .put("status", node.status()));
  }

  private static ObjectNode reference(SpanNode node) {
    return object()
        .putPOJO("path", node.path())
        .put("service", node.key.service())
        .put("name", node.key.name())
        .put("kind", node.key.kind());
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
