package io.meshspan.query.analysis;

import static io.meshspan.query.analysis.SpanValues.text;

import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.util.Optional;

/**
 * A producer's span of one record. Spring's spans have neither partition nor offset, nor has a send
 * that failed; one with {@code acks=0} has no offset.
 */
public record KafkaSend(Span span, String topic, Optional<Long> partition, Optional<Long> offset) {
  private static final int CLUSTER_ID_PREFIX = 8;

  /** Knows the keys of each version of OpenTelemetry's conventions, newest first. */
  static Optional<KafkaSend> of(Span span) {
    if (span.kind() != SpanKind.PRODUCER
        || !text(span, "messaging.system.name", "messaging.system")
            .orElse("")
            .equalsIgnoreCase("kafka")) {
      return Optional.empty();
    }
    Optional<Long> partition =
        text(
                span,
                "messaging.destination.partition.id",
                "messaging.kafka.destination.partition",
                "messaging.kafka.partition")
            .flatMap(SpanValues::natural);
    Optional<Long> offset =
        text(span, "kafka.offset", "messaging.kafka.offset", "messaging.kafka.message.offset")
            .flatMap(SpanValues::natural);
    return text(span, "messaging.destination.name", "messaging.destination")
        .map(topic -> new KafkaSend(span, topic, partition, partition.flatMap(any -> offset)));
  }

  /**
   * Whether the send names its cluster, and this mesh is named after that, as Meshspan's agent does
   * by default. A mesh with a name of the user's choice may still be the cluster.
   */
  boolean isKnownToGoTo(MeshId mesh) {
    return text(span, "kafka.cluster.id", "messaging.kafka.cluster.id")
        .map(id -> "/kafka-" + id.substring(0, Math.min(id.length(), CLUSTER_ID_PREFIX)))
        .filter(("/" + mesh.name())::endsWith)
        .isPresent();
  }
}
