package io.meshspan.query.search;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives client and server spans separate ids. Zipkin's clients use the same id for both, which user
 * interfaces do not support. As in Jaeger's API, the server span gets a free id, becomes a child of
 * the client span, and keeps the children.
 */
public final class SharedSpanIds {
  private SharedSpanIds() {}

  /** Returns the same trace if all ids are unique, as usual. */
  public static Trace separate(Trace trace) {
    long[] ids = new long[trace.spans().size()];
    for (int i = 0; i < ids.length; i++) {
      ids[i] = trace.spans().get(i).spanId().bits();
    }
    Arrays.sort(ids);
    for (int i = 1; i < ids.length; i++) {
      if (ids[i] == ids[i - 1]) {
        return withNewIds(trace);
      }
    }
    return trace;
  }

  private static Trace withNewIds(Trace trace) {
    Set<SpanId> usedIds = new HashSet<>();
    Set<SpanId> clientIds = new HashSet<>();
    for (Span span : trace.spans()) {
      usedIds.add(span.spanId());
      if (span.kind() == SpanKind.CLIENT) {
        clientIds.add(span.spanId());
      }
    }
    Map<Span, SpanId> newIds = new HashMap<>();
    Map<SpanId, SpanId> newParents = new HashMap<>(); // new parents, by shared id
    long next = 1;
    for (Span span : trace.spans()) {
      if (span.kind() == SpanKind.SERVER && clientIds.contains(span.spanId())) {
        while (!usedIds.add(new SpanId(next))) {
          next++;
        }
        newIds.put(span, new SpanId(next));
        newParents.put(span.spanId(), new SpanId(next));
      }
    }
    List<Span> spans =
        trace.spans().stream()
            .map(
                span ->
                    newIds.containsKey(span)
                        ? span.at(newIds.get(span), Optional.of(span.spanId()))
                        : span.at(
                            span.spanId(),
                            span.parent().map(id -> newParents.getOrDefault(id, id))))
            .toList();
    return new Trace(trace.id(), spans);
  }
}
