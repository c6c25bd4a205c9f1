package io.meshspan.query.protocols;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;

/** The sum of some spans, and the trace that stands for them: a failed one, else the slowest. */
public final class Cell {

  @JsonProperty long spanCount;
  @JsonProperty long errorCount;
  private double totalNanos;
  @JsonProperty long maxNano;
  @JsonProperty long lastUnixNano;
  @JsonProperty TraceId traceId;
  private long nanosOfTrace = -1;

  public void add(SpanCursor span) {

    long nanos = span.durationNanos();
    boolean isFailed = span.series().status() == Status.Code.ERROR;
    if (isFailed
        ? errorCount == 0 || nanos > nanosOfTrace
        : errorCount == 0 && nanos > nanosOfTrace) {
      traceId = span.traceId();
      nanosOfTrace = nanos;
    }
    spanCount++;
    errorCount += isFailed ? 1 : 0;
    totalNanos += (double) nanos;
    maxNano = Math.max(maxNano, nanos);
    lastUnixNano = Math.max(lastUnixNano, span.startEpochNanos());
  }

  @JsonProperty
  long meanNanos() {
    return (long) (totalNanos / (double) spanCount);
  }
}
