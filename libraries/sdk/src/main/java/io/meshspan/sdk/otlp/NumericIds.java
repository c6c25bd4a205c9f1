package io.meshspan.sdk.otlp;

import io.opentelemetry.api.trace.TraceState;

/**
 * Optional interface of spans, span contexts and span data with numeric IDs, which are encoded
 * without formatting them. All IDs are valid.
 */
public interface NumericIds extends Flagged {
  /** The first 64 bits of the trace ID. */
  long traceIdHigh();

  /** The last 64 bits of the trace ID. */
  long traceIdLow();

  /** The span ID. */
  long spanIdBits();

  /** The trace state; may be empty. */
  TraceState state();
}
