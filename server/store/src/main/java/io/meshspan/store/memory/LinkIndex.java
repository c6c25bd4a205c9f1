package io.meshspan.store.memory;

import io.meshspan.store.IncomingLink;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An index of span links by target trace. One writer, many readers. */
final class LinkIndex {
  private final Map<TraceId, Map<IncomingLink, Integer>> byTarget = new ConcurrentHashMap<>();

  void add(Span span) {
    for (Link link : span.links()) {
      byTarget
          .computeIfAbsent(link.traceId(), any -> new ConcurrentHashMap<>())
          .merge(IncomingLink.of(span, link), 1, Integer::sum);
    }
  }

  void remove(Span span) {
    for (Link link : span.links()) {
      Map<IncomingLink, Integer> incoming = byTarget.get(link.traceId());
      incoming.computeIfPresent(
          IncomingLink.of(span, link), (any, count) -> count == 1 ? null : count - 1);
      if (incoming.isEmpty()) {
        byTarget.remove(link.traceId());
      }
    }
  }

  List<IncomingLink> to(TraceId id) {
    return byTarget.getOrDefault(id, Map.of()).keySet().stream()
        .sorted(IncomingLink.ORDER)
        .toList();
  }
}
