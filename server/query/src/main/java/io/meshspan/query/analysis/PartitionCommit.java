package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_PARTITION_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFSET_FIRST;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFSET_LAST;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OUTCOME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TRIGGER;
import static io.meshspan.model.names.SpanNames.REPLICATION_COMMIT;
import static io.meshspan.query.analysis.SpanValues.text;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;

/** A stored {@code replication.commit}. Times are nanoseconds. */
public record PartitionCommit(
    TraceId traceId,
    MeshId mesh,
    @JsonIgnore long start,
    @JsonProperty("durationNano") long duration,
    @JsonIgnore String topic,
    @JsonIgnore long partitionId,
    @JsonIgnore Optional<Long> firstOffset,
    @JsonIgnore Optional<Long> lastOffset,
    Optional<String> trigger,
    Optional<String> outcome) {
  static final String NAME = REPLICATION_COMMIT;
  static final String TOPIC = MESSAGING_DESTINATION_NAME;

  /** The attributes that {@link #of} reads. */
  static final List<String> KEYS =
      List.of(
          TOPIC,
          MESSAGING_DESTINATION_PARTITION_ID,
          REPLICATION_OFFSET_FIRST,
          REPLICATION_OFFSET_LAST,
          REPLICATION_TRIGGER,
          REPLICATION_OUTCOME);

  /** Empty without a partition. */
  static Optional<PartitionCommit> of(SpanCursor span, MeshId mesh) {
    return text(span, 1)
        .flatMap(SpanValues::nonNegative)
        .map(
            partition ->
                new PartitionCommit(
                    span.traceId(),
                    mesh,
                    span.startEpochNanos(),
                    span.durationNanos(),
                    text(span, 0).orElse(""),
                    partition,
                    text(span, 2).flatMap(SpanValues::nonNegative),
                    text(span, 3).flatMap(SpanValues::nonNegative),
                    text(span, 4),
                    text(span, 5)));
  }

  /** Such as {@code orders-3}. */
  @JsonProperty
  public String partition() {
    return topic + "-" + partitionId;
  }
}
