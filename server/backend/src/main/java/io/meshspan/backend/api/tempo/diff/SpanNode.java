package io.meshspan.backend.api.tempo.diff;

import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.model.AttributeValue.StringValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A span with its place in the tree of its trace. Equal only to itself. */
final class SpanNode {
  final Span span;
  final Key key;
  final Optional<SpanNode> parent;

  /** Among its siblings, by start. */
  final int index;

  /** 1 for a root. */
  final int depth;

  private int children;

  /** What identifies a span across traces. */
  record Key(String service, String name, String kind) {}

  /** A span's key with that of its parent. */
  record Edge(Key key, Optional<Key> parent) {}

  private SpanNode(Span span, Optional<SpanNode> parent, int index) {
    String service =
        span.attributes().stream()
            .filter(
                each -> each.key().equals("service.name") && each.value() instanceof StringValue)
            .map(each -> each.value().text())
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse(span.service());
    this.span = span;
    this.key = new Key(service, span.name(), span.kind().name().toLowerCase(Locale.ROOT));
    this.parent = parent;
    this.index = index;
    this.depth = parent.map(above -> above.depth).orElse(0) + 1;
  }

  /** All spans, depth first. Those whose parent is missing are roots. */
  static List<SpanNode> of(Trace trace) {
    List<Span> spans = new ArrayList<>(SharedSpanIds.separate(trace).spans());
    spans.sort(
        Comparator.comparingLong(Span::startEpochNanos)
            .thenComparing(span -> span.spanId().bits(), Long::compareUnsigned));
    TraceTree tree = new TraceTree(new Trace(trace.id(), spans));
    SpanNode[] nodes = new SpanNode[tree.size()];
    int roots = 0;
    for (int i : tree.preOrder()) {
      int above = tree.parent(i);
      nodes[i] =
          above == TraceTree.NONE
              ? new SpanNode(tree.span(i), Optional.empty(), roots++)
              : new SpanNode(tree.span(i), Optional.of(nodes[above]), nodes[above].children++);
    }
    return Arrays.stream(tree.preOrder()).mapToObj(i -> nodes[i]).toList();
  }

  Edge edge() {
    return new Edge(key, parent.map(above -> above.key));
  }

  /** The indexes from the root to this span. */
  int[] path() {
    int[] path = new int[depth];
    for (SpanNode at = this; at != null; at = at.parent.orElse(null)) {
      path[at.depth - 1] = at.index;
    }
    return path;
  }

  boolean hasDuration() {
    return span.endEpochNanos() >= span.startEpochNanos();
  }

  String status() {
    return span.status().code().name().toLowerCase(Locale.ROOT);
  }
}
