package io.meshspan.diagnosis.detect.requests.activity;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.model.runtime.SpanActivity;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Optional;

/**
 * A slow span, with the activities of its thread.
 *
 * @param end for a request that has not ended, the time of its latest report
 * @param arrivedAt in the backend's time
 */
public record SampledSpan(
    SpanRef ref,
    Node node,
    long start,
    long end,
    boolean isCall,
    List<Sample> samples,
    long arrivedAt) {

  static SampledSpan of(
      Span span, String name, Node node, List<SpanActivity> activities, long now) {
    long start = SpanActivity.startOf(span);
    long end = span.endEpochNanos();
    return new SampledSpan(
        new SpanRef(span.traceId(), Optional.of(span.spanId()), name, node.name(), end - start),
        node,
        start,
        end,
        span.kind() == SpanKind.CLIENT || span.kind() == SpanKind.PRODUCER,
        Sample.of(activities),
        now);
  }
}
