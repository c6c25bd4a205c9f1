package io.meshspan.diagnosis.finding;

import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.Optional;

/**
 * A reference to a span that is evidence for a finding.
 *
 * @param spanId empty if only the trace is known; name and node are then ""
 * @param durationNanos the duration of the span, or of its slow part
 */
public record SpanRef(
    TraceId trace, Optional<SpanId> spanId, String name, String node, long durationNanos) {
  private static final int MAX_NAME = 200;

  public SpanRef {
    name = Texts.shortened(name, MAX_NAME);
  }

  public static SpanRef of(Span span, String node) {
    return new SpanRef(
        span.traceId(), Optional.of(span.spanId()), span.name(), node, span.durationNanos());
  }

  public static SpanRef of(TraceId trace) {
    return new SpanRef(trace, Optional.empty(), "", "", 0);
  }

  /** For example {@code raft.commit on node-2, 301 ms}; "" if only the trace is known. */
  public String text() {
    String duration =
        durationNanos == 0 ? "" : ", " + Times.text(durationNanos); // status spans have no duration
    return name.isEmpty() ? "" : name + " on " + node + duration;
  }
}
