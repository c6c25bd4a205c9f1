package io.meshspan.sdk.otlp;

import io.opentelemetry.sdk.trace.ReadableSpan;

/**
 * Optional interface of spans that know their trace flags without creating a {@code SpanContext}.
 */
public interface Flagged {
  /** The trace flags of W3C Trace Context. */
  byte flags();

  /** The trace flags of any span. */
  static byte flagsOf(ReadableSpan span) {
    return span instanceof Flagged known
        ? known.flags()
        : span.getSpanContext().getTraceFlags().asByte();
  }
}
