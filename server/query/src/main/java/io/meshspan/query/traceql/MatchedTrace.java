package io.meshspan.query.traceql;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.List;

/**
 * A trace that matches a query.
 *
 * @param root the root span, or the first one if the root is missing
 * @param spansets the matching spans; empty if the query has no condition
 */
public record MatchedTrace(Trace trace, Span root, List<Spanset> spansets) {
  public MatchedTrace {
    spansets = List.copyOf(spansets);
  }

  /** Returns a match without spansets. */
  public static MatchedTrace whole(Trace trace) {
    return new MatchedTrace(trace, trace.root().orElse(trace.spans().get(0)), List.of());
  }

  /**
   * A set of matching spans.
   *
   * @param attributes the set's grouping values and aggregates
   * @param spans in order of their start, at least one
   */
  public record Spanset(List<Attribute> attributes, List<MatchedSpan> spans) {
    public Spanset {
      attributes = List.copyOf(attributes);
      spans = List.copyOf(spans);
    }
  }

  /**
   * A matching span.
   *
   * @param includesName whether the query refers to the span's name
   * @param attributes the other fields that the query refers to
   */
  public record MatchedSpan(Span span, boolean includesName, List<Attribute> attributes) {
    public MatchedSpan {
      attributes = List.copyOf(attributes);
    }
  }
}
