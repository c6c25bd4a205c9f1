package io.meshspan.query.search;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The number of spans and errors of a service in a trace. */
public record ServiceCount(
    String name, @JsonProperty("spanCount") int spans, @JsonProperty("errorCount") int errors) {
  /** Counts by service, sorted by name. */
  public static List<ServiceCount> of(Trace trace, Predicate<Span> hasError) {
    Map<String, ServiceCount> counts = new TreeMap<>();
    for (Span span : trace.spans()) {
      counts.merge(
          span.service(),
          new ServiceCount(span.service(), 1, hasError.test(span) ? 1 : 0),
          (a, b) -> new ServiceCount(a.name, a.spans + b.spans, a.errors + b.errors));
    }
    return List.copyOf(counts.values());
  }
}
