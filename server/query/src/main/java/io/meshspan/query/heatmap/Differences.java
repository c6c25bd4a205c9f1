package io.meshspan.query.heatmap;

import io.meshspan.query.Deadline;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * The attribute values that are more common in an area of the heatmap than in the rest of it.
 *
 * @param differences the clearest first
 * @param isSampled whether a side has more traces than were compared
 * @param isPartial whether the time limit was reached
 */
public record Differences(
    MatchingSpans.Subset spans,
    Side selection,
    Side rest,
    List<Difference> differences,
    boolean isSampled,
    boolean isPartial) {
  /** A share is then within 4.4 percentage points of the true one, 19 times out of 20. */
  private static final int MAX_TRACES = 500;

  /** The spans that a remote store sends, from which the traces are chosen. */
  private static final long MAX_REMOTE_SPANS = 50_000;

  /**
   * The spans inside or outside of the area.
   *
   * @param spanCount an estimate if the store has sampled
   */
  public record Side(long spanCount, long comparedSpans, int comparedTraces) {}

  /** A field of TraceQL, such as {@code name} or {@code span.http.route}, and a value as text. */
  public record FieldValue(String field, String value) {}

  /**
   * A value, and the shares of the compared traces that have it.
   *
   * @param equivalents other values that exactly the same traces have, such as the host of a pod
   */
  public record Difference(
      String field,
      String value,
      double selectionShare,
      double restShare,
      List<FieldValue> equivalents) {}

  private record Reading(Side side, boolean isSampled, boolean isComplete) {}

  public static Differences of(MatchingSpans spans, Area area) {
    ValueCounts counts = new ValueCounts();
    Reading selection = read(spans.in(area), counts::addSelected);
    Reading rest = read(spans.having(area.outside()), counts::addOther);
    return new Differences(
        spans.subset(),
        selection.side(),
        rest.side(),
        counts.differences(selection.side(), rest.side()),
        selection.isSampled() || rest.isSampled(),
        !selection.isComplete() || !rest.isComplete());
  }

  /** Passes the spans of each trace of a sample to a consumer. */
  private static Reading read(MatchingSpans spans, Consumer<List<Span>> consumer) {
    LongAdder total = new LongAdder();
    boolean isComplete = true;
    TraceIdSample sample = TraceIdSample.ALL;
    if (spans.isReadRemotely()) {
      isComplete = spans.sum(SpanGrouping.WHOLE_RANGE, group -> total.add(group.count()));
      sample = TraceIdSample.within(MAX_REMOTE_SPANS, total.sum());
    }
    LongAdder seen = new LongAdder();
    TopTraces chosen = new TopTraces(MAX_TRACES);
    isComplete &=
        spans.observeSample(
            sample,
            span -> {
              seen.increment();
              TraceId id = span.traceId();
              chosen.offer(TopTraces.samplePriority(id), id);
            });
    long spanCount = sample.isAll() ? seen.sum() : total.sum();

    LongAdder comparedSpans = new LongAdder();
    LongAdder comparedTraces = new LongAdder();
    Deadline deadline = spans.deadlineOfPass();
    List<TraceId> ids = chosen.highestFirst();
    spans
        .queries()
        .traces(
            ids,
            TraceVisitor.asLongAs(
                () -> !deadline.isExpired(),
                trace -> {
                  List<Span> ofTrace = spans.spansOf(trace);
                  consumer.accept(ofTrace);
                  comparedSpans.add(ofTrace.size());
                  comparedTraces.increment();
                  return deadline.isExpired() ? Next.STOP : Next.CONTINUE;
                }));
    return new Reading(
        new Side(spanCount, comparedSpans.sum(), comparedTraces.intValue()),
        comparedSpans.sum() < spanCount,
        isComplete && (comparedTraces.sum() == ids.size() || !deadline.isExpired()));
  }
}
