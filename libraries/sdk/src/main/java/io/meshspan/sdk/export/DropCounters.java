package io.meshspan.sdk.export;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts spans that never entered the queue, by reason and name. Thread-safe. */
final class DropCounters {
  private final Map<SpanPlace, Map<String, LongAdder>> counts =
      Map.of(
          SpanPlace.QUEUE_FULL, new ConcurrentHashMap<>(),
          SpanPlace.CLOSED, new ConcurrentHashMap<>(),
          SpanPlace.FAILED, new ConcurrentHashMap<>());

  void add(String name, SpanPlace reason) {
    Map<String, LongAdder> byName = counts.get(reason);
    String counted = SpanNames.counted(name);
    String key =
        byName.size() < SpanNames.MAX_NAMES || byName.containsKey(counted)
            ? counted
            : SpanNames.OTHERS;
    byName.computeIfAbsent(key, each -> new LongAdder()).increment();
  }

  interface Visitor {
    void accept(String name, SpanPlace reason, long spans);
  }

  void forEach(Visitor visitor) {
    counts.forEach(
        (reason, all) -> all.forEach((name, spans) -> visitor.accept(name, reason, spans.sum())));
  }
}
