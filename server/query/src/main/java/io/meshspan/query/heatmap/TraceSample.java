package io.meshspan.query.heatmap;

import io.meshspan.query.heatmap.Differences.Side;
import io.meshspan.query.limits.Deadline;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.TraceIdSample;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/** A uniform sample of the traces that have matching spans. It is the same on every store. */
record TraceSample(Side side, boolean isSampled, boolean isComplete) {
  /** A share is then within 4.4 percentage points of the true one, 19 times out of 20. */
  private static final int MAX_TRACES = 500;

  /** The spans that a remote store sends, from which the traces are chosen. */
  private static final long MAX_REMOTE_SPANS = 50_000;

  /** Passes each trace of the sample to a consumer, with its matching spans. */
  static TraceSample read(MatchingSpans spans, BiConsumer<Trace, List<Span>> consumer) {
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
                  consumer.accept(trace, ofTrace);
                  comparedSpans.add(ofTrace.size());
                  comparedTraces.increment();
                  return deadline.isExpired() ? Next.STOP : Next.CONTINUE;
                }));
    return new TraceSample(
        new Side(spanCount, comparedSpans.sum(), comparedTraces.intValue()),
        comparedSpans.sum() < spanCount,
        isComplete && (comparedTraces.sum() == ids.size() || !deadline.isExpired()));
  }
}
