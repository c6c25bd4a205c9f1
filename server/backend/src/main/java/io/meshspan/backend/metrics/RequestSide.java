package io.meshspan.backend.metrics;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.TraceId;

/** The client or the server of a request. */
record RequestSide(String service, long nanos, boolean failed, TraceId trace, long span) {
  static RequestSide of(Span span) {
    return new RequestSide(
        LabelValues.truncate(span.service()),
        span.durationNanos(),
        SpanOutcome.isFailure(span),
        span.traceId(),
        span.spanId().bits());
  }

  /** The other side, which sends no spans. Its duration is 0, as in Tempo. */
  RequestSide withoutSpan(String name) {
    return new RequestSide(LabelValues.truncate(name), 0, false, trace, span);
  }
}
