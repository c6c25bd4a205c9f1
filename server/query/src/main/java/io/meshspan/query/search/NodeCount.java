package io.meshspan.query.search;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.names.ProcessName;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The number of spans and errors that a service has on a node, in a trace.
 *
 * @param process the resource of one of the processes that sent the spans
 */
public record NodeCount(
    @JsonIgnore String node,
    @JsonIgnore Resource process,
    @JsonProperty("spanCount") int spans,
    @JsonProperty("errorCount") int errors) {
  /** Sorted by service and node. */
  public static List<NodeCount> of(Trace trace, Function<Span, String> nodeOf) {
    Map<List<String>, NodeCount> counts = new HashMap<>();
    for (Span span : trace.spans()) {
      String node = nodeOf.apply(span);
      counts.merge(
          List.of(span.service(), node),
          new NodeCount(node, span.resource(), 1, SpanOutcome.hasError(span) ? 1 : 0),
          (a, b) -> new NodeCount(node, a.process, a.spans + b.spans, a.errors + b.errors));
    }
    return counts.values().stream()
        .sorted(
            Comparator.comparing((NodeCount each) -> each.process().service())
                .thenComparing(NodeCount::node))
        .toList();
  }

  @JsonUnwrapped
  ProcessName name() {
    return ProcessName.of(process, node);
  }
}
