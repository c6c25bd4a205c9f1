package io.meshspan.backend.api.tempo.diff;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.api.tempo.diff.ServiceChanges.Rollup;
import io.meshspan.store.model.Span;
import java.util.Comparator;
import java.util.List;

/** The totals of both traces, and the services that changed. */
record DiffSummary(
    String version,
    Side base,
    Side compare,
    Signals signals,
    Trust trust,
    ObjectNode stats,
    @JsonInclude(NON_EMPTY) List<TraceDiff.Warning> warnings,
    List<String> changedServices,
    List<Rollup> services) {
  static final String FORMAT = "trace-summary-v0-native";

  private static final Comparator<Rollup> LARGEST_FIRST =
      Comparator.<Rollup>comparingLong(each -> Math.abs(each.sumSpanDurationDeltaMs()))
          .thenComparingInt(Rollup::newErrors)
          .reversed();

  record Side(
      String traceId,
      String rootService,
      String rootName,
      int spanCount,
      long errorSpanCount,
      long durationMs,
      long sumSpanDurationMs) {}

  record Signals(
      String traceLatency,
      String sumSpanDuration,
      String errors,
      String spanCount,
      String structure) {}

  /** Matched spans as a share of the larger trace, and of the smaller one. */
  record Trust(double matchedSpanRatio, double structureOverlap) {}

  static DiffSummary of(TraceDiff diff) {
    Side base = side(diff.base());
    Side compare = side(diff.compare());
    long latency = NANOSECONDS.toMillis(latency(diff.compare()) - latency(diff.base()));
    long total = NANOSECONDS.toMillis(total(diff.compare()) - total(diff.base()));
    long errors = compare.errorSpanCount() - base.errorSpanCount();
    int spans = compare.spanCount() - base.spanCount();
    double matched = diff.matched();
    List<ServiceChanges> services = ServiceChanges.of(diff);
    String structure =
        services.stream().anyMatch(ServiceChanges::hasOtherStructure) ? "changed" : "unchanged";
    return new DiffSummary(
        FORMAT,
        base,
        compare,
        new Signals(signal(latency), signal(total), signal(errors), signal(spans), structure),
        new Trust(
            matched / Math.max(base.spanCount(), compare.spanCount()),
            matched / Math.min(base.spanCount(), compare.spanCount())),
        diff.stats()
            .put("traceLatencyDeltaMs", latency)
            .put("sumSpanDurationDeltaMs", total)
            .put("spanCountDelta", spans)
            .put("errorSpanDelta", errors),
        diff.warnings(),
        services.stream().map(service -> service.name).toList(),
        services.stream()
            .filter(ServiceChanges::hasRollup)
            .map(ServiceChanges::rollup)
            .sorted(LARGEST_FIRST)
            .toList());
  }

  private static Side side(List<SpanNode> nodes) {
    SpanNode root = nodes.get(0);
    return new Side(
        root.span.traceId().hex(),
        root.key.service(),
        root.key.name(),
        nodes.size(),
        nodes.stream().filter(node -> node.span.failed()).count(),
        NANOSECONDS.toMillis(latency(nodes)),
        NANOSECONDS.toMillis(total(nodes)));
  }

  private static long latency(List<SpanNode> nodes) {
    List<Span> spans = nodes.stream().filter(SpanNode::hasDuration).map(node -> node.span).toList();
    return spans.stream().mapToLong(Span::endEpochNanos).max().orElse(0)
        - spans.stream().mapToLong(Span::startEpochNanos).min().orElse(0);
  }

  private static long total(List<SpanNode> nodes) {
    return nodes.stream().mapToLong(node -> node.span.durationNanos()).sum();
  }

  private static String signal(long delta) {
    return delta > 0 ? "increased" : delta < 0 ? "decreased" : "unchanged";
  }
}
