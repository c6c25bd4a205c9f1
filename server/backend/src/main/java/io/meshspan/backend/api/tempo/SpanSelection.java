package io.meshspan.backend.api.tempo;

import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of a trace that a request by id selects: matching spans and their relatives.
 *
 * @param ancestors levels above each match; -1 for all
 * @param descendants levels below each match; -1 for all
 */
record SpanSelection(TraceQl query, int ancestors, int descendants) {
  /** Empty if the whole trace is requested. */
  static Optional<SpanSelection> of(QueryParameters parameters) {
    return parameters
        .text("q")
        .filter(text -> !text.isBlank())
        .map(
            text ->
                new SpanSelection(
                    QueryParameters.traceQl(text),
                    parameters.flag("keep_hierarchy") ? depth(parameters, "ancestor_depth", -1) : 0,
                    depth(parameters, "match_depth", 0)));
  }

  private static int depth(QueryParameters parameters, String name, int defaultDepth) {
    return TempoParameters.number(parameters, name, defaultDepth, -1, Integer.MAX_VALUE);
  }

  List<Span> spansOf(Trace trace) {
    Map<SpanId, List<SpanId>> parents = new HashMap<>();
    Map<SpanId, List<SpanId>> children = new HashMap<>();
    for (Span span : trace.spans()) {
      if (span.parent().isPresent()) {
        parents.computeIfAbsent(span.spanId(), any -> new ArrayList<>()).add(span.parent().get());
        children.computeIfAbsent(span.parent().get(), any -> new ArrayList<>()).add(span.spanId());
      }
    }
    Set<Span.Identity> matches =
        query.spans(trace).stream().map(Span::identity).collect(Collectors.toSet());
    Set<SpanId> relatives = reachable(matches, parents, ancestors);
    relatives.addAll(reachable(matches, children, descendants));
    return trace.spans().stream()
        .filter(span -> matches.contains(span.identity()) || relatives.contains(span.spanId()))
        .toList();
  }

  private static Set<SpanId> reachable(
      Set<Span.Identity> from, Map<SpanId, List<SpanId>> edges, int levels) {
    Set<SpanId> reached = new HashSet<>();
    List<SpanId> level = from.stream().map(Span.Identity::id).distinct().toList();
    for (int depth = 0; depth != levels && !level.isEmpty(); depth++) {
      level =
          level.stream()
              .flatMap(id -> edges.getOrDefault(id, List.of()).stream())
              .filter(reached::add)
              .toList();
    }
    return reached;
  }
}
