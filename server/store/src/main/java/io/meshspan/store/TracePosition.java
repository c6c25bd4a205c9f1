package io.meshspan.store;

import io.meshspan.store.model.TraceId;

/** The sort key of a trace in a scan: by start, newest first, then by id. */
public record TracePosition(long startEpochNanos, TraceId id) implements Comparable<TracePosition> {
  @Override
  public int compareTo(TracePosition other) {
    int byStart = Long.compare(other.startEpochNanos, startEpochNanos);
    int byHigh = byStart != 0 ? byStart : Long.compare(id.high(), other.id.high());
    return byHigh != 0 ? byHigh : Long.compare(id.low(), other.id.low());
  }
}
