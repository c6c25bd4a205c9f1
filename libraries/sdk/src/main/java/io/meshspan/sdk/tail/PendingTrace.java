package io.meshspan.sdk.tail;

import io.opentelemetry.sdk.trace.ReadableSpan;
import java.util.ArrayList;
import java.util.List;

/** The local spans of a trace that awaits its decision. Guarded by the lock of its stripe. */
final class PendingTrace {
  private final String traceId;
  private final long since;
  private final List<ReadableSpan> ended = new ArrayList<>(4);
  private int open;
  private boolean isKept;

  PendingTrace(String traceId, long since) {
    this.traceId = traceId;
    this.since = since;
  }

  String traceId() {
    return traceId;
  }

  long since() {
    return since;
  }

  void started() {
    open++;
  }

  /** Adds an ended span, which may be the reason to keep the trace. */
  void ended(ReadableSpan span, boolean isReason) {
    open--;
    isKept |= isReason;
    ended.add(span);
  }

  boolean hasEnded() {
    return open <= 0;
  }

  boolean isKept() {
    return isKept;
  }

  List<ReadableSpan> spans() {
    return ended;
  }
}
