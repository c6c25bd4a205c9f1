package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.JVM_GC_CAUSE;
import static io.meshspan.model.names.AttributeNames.JVM_GC_NAME;
import static io.meshspan.model.names.AttributeNames.MESH_PAUSE_GC_TIME;
import static io.meshspan.model.names.AttributeNames.MESH_PAUSE_THROTTLED_TIME;
import static io.meshspan.model.names.AttributeNames.MESH_PAUSE_TIME;
import static io.meshspan.model.names.SpanNames.MESH_NODE_PAUSE;
import static io.meshspan.query.analysis.SpanValues.text;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.Json;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.ProcessIdentity;
import java.util.List;
import java.util.Optional;

/**
 * A stored {@code mesh.node_pause}. Times are nanoseconds; no part is longer than the whole.
 *
 * @param nodeId the span's own {@code mesh.node.id}; "" for none
 * @param stoodStill less than the span's duration if that sums up several pauses
 */
public record Pause(
    TraceId traceId,
    @JsonIgnore Resource process,
    @JsonIgnore String nodeId,
    @Json.UnixNano long start,
    @JsonProperty("durationNano") long duration,
    @JsonProperty("stoodStillNano") long stoodStill,
    @JsonProperty("gcNano") Optional<Long> gcTime,
    @JsonProperty("throttledNano") Optional<Long> throttledTime,
    Optional<String> collector,
    Optional<String> gcCause) {
  static final String NAME = MESH_NODE_PAUSE;

  /** The attributes that {@link #of} reads. */
  static final List<String> KEYS =
      List.of(
          ProcessIdentity.NODE_ID,
          MESH_PAUSE_TIME,
          MESH_PAUSE_GC_TIME,
          MESH_PAUSE_THROTTLED_TIME,
          JVM_GC_NAME,
          JVM_GC_CAUSE);

  static Pause of(SpanCursor span) {
    long stoodStill = time(span, 1, span.durationNanos()).orElse(span.durationNanos());
    return new Pause(
        span.traceId(),
        span.series().resource(),
        text(span, 0).orElse(""),
        span.startEpochNanos(),
        span.durationNanos(),
        stoodStill,
        time(span, 2, stoodStill),
        time(span, 3, stoodStill),
        text(span, 4),
        text(span, 5));
  }

  private static Optional<Long> time(SpanCursor span, int key, long max) {
    return text(span, key).flatMap(SpanValues::nanos).map(nanos -> Math.min(nanos, max));
  }

  /** How much of an interval is within the pause's span. */
  long overlap(long from, long to) {
    return Math.max(0, Math.min(to, start + duration) - Math.max(from, start));
  }
}
