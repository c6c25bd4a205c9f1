package io.meshspan.diagnosis.detect.requests.activity;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.CappedMap;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.requests.OperationNames;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The recent spans that have activities, and the requests that have not ended. */
public final class ActivityLog implements Rule {
  /** A request's spans end before it, and the request is then kept for 45 s. */
  private static final long RETENTION = 90 * SECOND;

  /** The next report is due when a request's age has doubled, and takes this long to arrive. */
  static final long REPORT_DELAY = 30 * SECOND;

  /** The latest ones are a fair sample of more. */
  private static final int MAX_SAMPLES = 20_000;

  private static final int MAX_UNFINISHED = 2_000;

  private final Deque<SampledSpan> recent = new ArrayDeque<>();
  private final Map<TraceId, Deque<SampledSpan>> byTrace = new HashMap<>();
  private final Map<Long, SampledSpan> unfinished = CappedMap.fifo(MAX_UNFINISHED);
  private final Set<MeshId> changedMeshes = new HashSet<>();
  private int samples;

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.RUNTIME_OPEN_SPAN, this::addUnfinished);
    spans.addUntyped(this::add);
    spans.addTyped(this::add);
  }

  private void addUnfinished(Span report, Node node, long now) {
    // The request may have ended while its report was written.
    if (report.parent().isEmpty()
        || of(report.traceId(), node)
            .anyMatch(each -> each.ref().spanId().equals(report.parent()))) {
      return;
    }
    String name =
        OperationNames.withoutIds(Attributes.text(report, AttributeNames.RUNTIME_SPAN_NAME));
    unfinished.put(
        SpanKeys.ofParent(report),
        SampledSpan.of(report, name, node, SpanActivity.of(report), now));
    changedMeshes.add(node.mesh());
  }

  private void add(Span span, Node node, long now) {
    if (span.durationNanos() > SECOND && !unfinished.isEmpty()) {
      unfinished.remove(SpanKeys.of(span));
    }
    if (span.events().isEmpty() || span.name().equals(SpanNames.RUNTIME_OPEN_SPAN)) {
      return;
    }
    List<SpanActivity> activities = SpanActivity.of(span);
    if (!activities.isEmpty()) {
      SampledSpan sampled = SampledSpan.of(span, span.name(), node, activities, now);
      recent.addLast(sampled);
      byTrace.computeIfAbsent(span.traceId(), any -> new ArrayDeque<>(2)).addLast(sampled);
      changedMeshes.add(node.mesh());
      samples += activities.size();
      expire(now);
    }
  }

  private void expire(long now) {
    while (samples > MAX_SAMPLES
        || (!recent.isEmpty() && Math.abs(now - recent.getFirst().arrivedAt()) > RETENTION)) {
      SampledSpan oldest = recent.removeFirst();
      samples -= oldest.samples().size();
      Deque<SampledSpan> ofTrace = byTrace.get(oldest.ref().trace());
      ofTrace.removeFirst();
      if (ofTrace.isEmpty()) {
        byTrace.remove(oldest.ref().trace());
      }
    }
  }

  @Override
  public void evaluate(long now) {
    expire(now);
    unfinished
        .values()
        .removeIf(
            each ->
                now - each.arrivedAt() > each.ref().durationNanos() + REPORT_DELAY
                    || each.node().startedAt() > each.arrivedAt()
                    || !each.node().isUp());
  }

  /** The meshes that have sent activities since the previous call. */
  public List<MeshId> takeChangedMeshes() {
    List<MeshId> meshes = List.copyOf(changedMeshes);
    changedMeshes.clear();
    return meshes;
  }

  /** The ended spans of a trace on one node. */
  public Stream<SampledSpan> of(TraceId trace, Node node) {
    return of(trace).filter(each -> each.node().equals(node));
  }

  public Stream<SampledSpan> of(TraceId trace) {
    return Stream.ofNullable(byTrace.get(trace)).flatMap(Deque::stream);
  }

  /** The latest report of each request that has not ended. */
  public Collection<SampledSpan> unfinished() {
    return unfinished.values();
  }
}
