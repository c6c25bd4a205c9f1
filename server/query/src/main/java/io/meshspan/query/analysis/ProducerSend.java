package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_PARTITION_ID;
import static io.meshspan.query.analysis.SpanValues.text;

import io.meshspan.model.systems.TracedSystem;
import io.meshspan.model.systems.TracedSystem.Messaging;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;

/**
 * A producer's span of one record. Spring's spans have neither partition nor offset, nor has a send
 * that failed; one that waits for no acknowledgement has no offset.
 */
public record ProducerSend(
    Span span,
    String topic,
    Optional<Long> partition,
    Optional<Long> offset,
    Optional<String> defaultMeshName) {
  /** The agent names a mesh after its system and this many characters of the cluster's ID. */
  private static final int CLUSTER_ID_PREFIX = 8;

  /** Returns empty unless the span is a send to a system with a {@code messaging} section. */
  static Optional<ProducerSend> of(Span span) {
    if (span.kind() != SpanKind.PRODUCER) {
      return Optional.empty();
    }
    return text(span, List.of("messaging.system.name", "messaging.system"))
        .flatMap(TracedSystem::ofMessagingSystem)
        .flatMap(system -> of(span, system.id(), system.messaging().orElseThrow()));
  }

  private static Optional<ProducerSend> of(Span span, String system, Messaging keys) {
    Optional<Long> partition =
        text(span, MESSAGING_DESTINATION_PARTITION_ID)
            .or(() -> text(span, keys.partitionAttributes()))
            .flatMap(SpanValues::nonNegative);
    Optional<Long> offset =
        partition
            .flatMap(any -> text(span, keys.offsetAttributes()))
            .flatMap(SpanValues::nonNegative);
    Optional<String> mesh =
        text(span, keys.clusterIdAttributes())
            .map(id -> system + "-" + id.substring(0, Math.min(id.length(), CLUSTER_ID_PREFIX)));
    return text(span, List.of(MESSAGING_DESTINATION_NAME, "messaging.destination"))
        .map(topic -> new ProducerSend(span, topic, partition, offset, mesh));
  }

  /**
   * Whether the mesh has the default name of the send's cluster. A mesh that the user has named may
   * still be that cluster.
   */
  boolean isKnownToGoTo(MeshId mesh) {
    return defaultMeshName.filter(name -> ("/" + mesh.name()).endsWith("/" + name)).isPresent();
  }
}
