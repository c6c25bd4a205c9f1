package io.meshspan.sdk.export;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.SpanData;

/** Reserves the last quarter of every queue and spool for errors and for local root spans. */
final class DropPriority {
  private DropPriority() {}

  static boolean isHigh(SpanData span) {
    return isRoot(span.getParentSpanContext())
        || span.getStatus().getStatusCode() == StatusCode.ERROR;
  }

  /** Never throws, as other span implementations may. */
  static boolean isHigh(ReadableSpan span) {
    try {
      return isRoot(span.getParentSpanContext()) || isHigh(span.toSpanData());
    } catch (RuntimeException | LinkageError e) {
      return false;
    }
  }

  private static boolean isRoot(SpanContext parent) {
    return !parent.isValid() || parent.isRemote();
  }

  /** The capacity available to all spans. */
  static long forAll(long capacity) {
    return capacity - capacity / 4;
  }
}
