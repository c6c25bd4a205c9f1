package io.meshspan.query.analysis;

import static io.meshspan.query.analysis.SpanValues.text;

import io.meshspan.store.SpanCursor;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;

/** A stored {@code replication.commit}. Times are nanoseconds. */
public record PartitionCommit(
    TraceId traceId,
    MeshId mesh,
    long start,
    long duration,
    String topic,
    long partition,
    Optional<Long> firstOffset,
    Optional<Long> lastOffset,
    Optional<String> trigger,
    Optional<String> outcome) {
  static final String NAME = "replication.commit";
  static final String TOPIC = "messaging.destination.name";

  /** The attributes that {@link #of} reads. */
  static final List<String> KEYS =
      List.of(
          TOPIC,
          "messaging.destination.partition.id",
          "replication.offset.first",
          "replication.offset.last",
          "replication.trigger",
          "replication.outcome");

  /** Empty without a partition. */
  static Optional<PartitionCommit> of(SpanCursor span, MeshId mesh) {
    return text(span, 1)
        .flatMap(SpanValues::natural)
        .map(
            partition ->
                new PartitionCommit(
                    span.traceId(),
                    mesh,
                    span.startEpochNanos(),
                    span.durationNanos(),
                    text(span, 0).orElse(""),
                    partition,
                    text(span, 2).flatMap(SpanValues::natural),
                    text(span, 3).flatMap(SpanValues::natural),
                    text(span, 4),
                    text(span, 5)));
  }
}
