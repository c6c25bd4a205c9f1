package io.meshspan.backend.api.tempo.diff;

import io.meshspan.store.model.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** What changed in the spans of one service. */
final class ServiceChanges {
  /** A total duration has drifted when it differs by at least this much, and by at least 5 %. */
  private static final long MIN_DRIFT_NANOS = 1_000_000;

  final String name;
  private final Map<SpanNode.Edge, Integer> edgeDeltas = new HashMap<>();
  private long baseNanos;
  private long compareNanos;
  private int modified;
  private int added;
  private int removed;
  private int newErrors;
  private int resolvedErrors;

  record Rollup(
      String name,
      long sumSpanDurationDeltaMs,
      int modified,
      int added,
      int removed,
      int newErrors,
      int resolvedErrors) {}

  private ServiceChanges(String name) {
    this.name = name;
  }

  /** The services that changed, by name. */
  static List<ServiceChanges> of(TraceDiff diff) {
    Map<String, ServiceChanges> services = new TreeMap<>();
    Function<SpanNode, ServiceChanges> service =
        node -> services.computeIfAbsent(node.key.service(), ServiceChanges::new);
    for (SpanNode node : diff.base()) {
      service.apply(node).baseNanos += node.span.durationNanos();
      service.apply(node).edgeDeltas.merge(node.edge(), -1, Integer::sum);
    }
    for (SpanNode node : diff.compare()) {
      service.apply(node).compareNanos += node.span.durationNanos();
      service.apply(node).edgeDeltas.merge(node.edge(), 1, Integer::sum);
    }
    for (SpanNode node : diff.added()) {
      service.apply(node).added++;
      service.apply(node).newErrors += node.span.failed() ? 1 : 0;
    }
    for (SpanNode node : diff.removed()) {
      service.apply(node).removed++;
      service.apply(node).resolvedErrors += node.span.failed() ? 1 : 0;
    }
    diff.modified()
        .forEach(each -> service.apply(each.after()).modify(each.before().span, each.after().span));
    return services.values().stream()
        .filter(each -> each.hasOtherStructure() || each.hasRollup())
        .toList();
  }

  private void modify(Span before, Span after) {
    modified++;
    newErrors += after.failed() && !before.failed() ? 1 : 0;
    resolvedErrors += before.failed() && !after.failed() ? 1 : 0;
  }

  boolean hasOtherStructure() {
    return edgeDeltas.values().stream().anyMatch(delta -> delta != 0);
  }

  boolean hasRollup() {
    long drift = Math.abs(compareNanos - baseNanos);
    return modified + added + removed > 0
        || drift >= Math.max(MIN_DRIFT_NANOS, (baseNanos + 19) / 20);
  }

  Rollup rollup() {
    return new Rollup(
        name,
        TimeUnit.NANOSECONDS.toMillis(compareNanos - baseNanos),
        modified,
        added,
        removed,
        newErrors,
        resolvedErrors);
  }
}
