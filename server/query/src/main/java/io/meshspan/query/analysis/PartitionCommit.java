package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_PARTITION_ID;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFSET_FIRST;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OFFSET_LAST;
import static io.meshspan.model.names.AttributeNames.REPLICATION_OUTCOME;
import static io.meshspan.model.names.AttributeNames.REPLICATION_TRIGGER;
import static io.meshspan.model.names.SpanNames.REPLICATION_COMMIT;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.Optional;
import java.util.Set;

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
  static final SpanColumns COLUMNS = SpanColumns.declaredFor(Set.of(NAME));

  /** Empty without a partition. */
  static Optional<PartitionCommit> of(SpanCursor span, SpanFields fields, MeshId mesh) {
    return fields
        .optionalNumber(MESSAGING_DESTINATION_PARTITION_ID)
        .map(
            partition ->
                new PartitionCommit(
                    span.traceId(),
                    mesh,
                    span.startEpochNanos(),
                    span.durationNanos(),
                    fields.text(TOPIC),
                    partition,
                    fields.optionalNumber(REPLICATION_OFFSET_FIRST),
                    fields.optionalNumber(REPLICATION_OFFSET_LAST),
                    fields.optionalText(REPLICATION_TRIGGER),
                    fields.optionalText(REPLICATION_OUTCOME)));
  }

  /** Such as {@code orders-3}. */
  @JsonProperty
  public String partition() {
    return topic + "-" + partitionId;
  }
}
