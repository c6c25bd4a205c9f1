package io.meshspan.store.segment;

import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanRollups;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.List;

/**
 * The fields that many spans share, stored once per segment: all except ids, times and attribute
 * values.
 *
 * @param resourceNumber identifies the resource in the segment
 * @param traits the {@code HAS_} flags of its spans
 * @param layout the index of its columns in {@link SegmentTables#layouts}
 * @param columns the column of each attribute, in order; a repeated key repeats its column
 */
record SpanShape(
    String name,
    SpanKind kind,
    Status.Code status,
    Resource resource,
    int resourceNumber,
    Scope scope,
    int flags,
    int traits,
    int layout,
    List<Integer> columns) {
  static final int HAS_PARENT = 1;
  static final int HAS_STATUS_MESSAGE = 2;
  static final int HAS_TRACE_STATE = 4;
  static final int HAS_DROPPED = 8;
  static final int HAS_EVENTS = 16;
  static final int HAS_LINKS = 32;
  static final int HAS_FINGERPRINTS = 64;

  /** The position of a fragment's code in the traits. */
  static final int FRAGMENT_SHIFT = 7;

  SpanShape {
    columns = List.copyOf(columns);
  }

  SpanRollups.Key rollupKey() {
    return new SpanRollups.Key(resource.service(), name, kind, status);
  }

  SeriesKey seriesKey() {
    return new SeriesKey(name, kind, status, resource, scope);
  }

  boolean has(int trait) {
    return (traits & trait) != 0;
  }
}
