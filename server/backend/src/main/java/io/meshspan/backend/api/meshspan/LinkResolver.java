package io.meshspan.backend.api.meshspan;

import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.TraceLinks;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the spans that the links of a trace point to, in a limited number of other traces. */
final class LinkResolver {
  private static final int MAX_TRACES = 1_000;

  private final Map<TraceId, Map<SpanId, Target>> targets = new HashMap<>();

  LinkResolver(Trace trace, TraceLinks links, QueryService queries) throws IOException {
    Map<TraceId, Set<SpanId>> linked = new LinkedHashMap<>();
    for (Span span : trace.spans()) {
      for (Link link : links.from(span)) {
        if (linked.size() < MAX_TRACES || linked.containsKey(link.traceId())) {
          linked.computeIfAbsent(link.traceId(), any -> new HashSet<>()).add(link.spanId());
        }
      }
    }
    for (Map.Entry<TraceId, Set<SpanId>> each : linked.entrySet()) {
      if (each.getKey().equals(trace.id())) {
        addTargets(trace, each.getValue());
      } else {
        queries.trace(each.getKey(), other -> addTargets(other, each.getValue()));
      }
    }
  }

  record Target(String name, String service) {}

  private void addTargets(Trace trace, Set<SpanId> linked) {
    Map<SpanId, Target> found = new HashMap<>();
    for (Span span : trace.spans()) {
      if (linked.contains(span.spanId())) {
        found.putIfAbsent(span.spanId(), new Target(span.name(), span.service()));
      }
    }
    targets.put(trace.id(), found);
  }

  /** The target of a link, if it is stored and within the limit. */
  Optional<Target> resolve(Link link) {
    return Optional.ofNullable(targets.getOrDefault(link.traceId(), Map.of()).get(link.spanId()));
  }
}
