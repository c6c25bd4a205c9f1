package io.meshspan.store.disk;

import io.meshspan.store.Operation;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.segment.Segment.ServiceOperation;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The operations of a memtable's spans. One writer, many readers. */
final class MemTableOperations {
  /** By service and span name, a bit for each kind. */
  private final Map<String, Map<String, Integer>> kinds = new ConcurrentHashMap<>();

  void add(Span span) {
    Map<String, Integer> ofService =
        kinds.computeIfAbsent(span.service(), any -> new ConcurrentHashMap<>());
    int known = ofService.getOrDefault(span.name(), 0);
    if ((known & bit(span.kind())) == 0) {
      ofService.put(span.name(), known | bit(span.kind()));
    }
  }

  Set<ServiceOperation> toSet() {
    Set<ServiceOperation> all = new HashSet<>();
    for (SpanKind kind : SpanKind.values()) {
      kinds.forEach(
          (service, ofService) ->
              ofService.forEach(
                  (name, bits) -> {
                    if ((bits & bit(kind)) != 0) {
                      all.add(new ServiceOperation(service, new Operation(name, kind)));
                    }
                  }));
    }
    return all;
  }

  @SuppressWarnings("EnumOrdinal") // never stored
  private static int bit(SpanKind kind) {
    return 1 << kind.ordinal();
  }
}
