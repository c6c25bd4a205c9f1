package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_NAME;
import static io.meshspan.model.names.AttributeNames.MESSAGING_DESTINATION_PARTITION_ID;

import io.meshspan.model.consumers.SpanFields;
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
  public static final List<String> SYSTEM_KEYS =
      List.of("messaging.system.name", "messaging.system");
  public static final List<String> TOPIC_KEYS =
      List.of(MESSAGING_DESTINATION_NAME, "messaging.destination");

  /** The agent names a mesh after its system and this many characters of the cluster's ID. */
  private static final int CLUSTER_ID_PREFIX = 8;

  /** Returns empty unless the span is a send to a system with a {@code messaging} section. */
  static Optional<ProducerSend> of(Span span) {
    if (span.kind() != SpanKind.PRODUCER) {
      return Optional.empty();
    }
    return SpanFields.of(span)
        .firstText(SYSTEM_KEYS)
        .flatMap(TracedSystem::ofMessagingSystem)
        .flatMap(system -> of(span, system.id(), system.messaging().orElseThrow()));
  }

  private static Optional<ProducerSend> of(Span span, String system, Messaging keys) {
    SpanFields fields = SpanFields.of(span);
    Optional<Long> partition =
        fields
            .optionalNumber(MESSAGING_DESTINATION_PARTITION_ID)
            .or(() -> firstNumber(fields, keys.partitionAttributes()));
    Optional<Long> offset = partition.flatMap(any -> firstNumber(fields, keys.offsetAttributes()));
    Optional<String> mesh =
        fields.firstText(keys.clusterIdAttributes()).map(id -> defaultMeshOf(system, id));
    return fields
        .firstText(TOPIC_KEYS)
        .map(topic -> new ProducerSend(span, topic, partition, offset, mesh));
  }

  private static Optional<Long> firstNumber(SpanFields fields, List<String> keys) {
    return keys.stream().flatMap(key -> fields.optionalNumber(key).stream()).findFirst();
  }

  /**
   * Whether the mesh has the default name of the send's cluster. A mesh that the user has named may
   * still be that cluster.
   */
  boolean isKnownToGoTo(MeshId mesh) {
    return defaultMeshName.filter(name -> isNamed(mesh, name)).isPresent();
  }

  /** Returns the name that the agent gives to the mesh of a cluster. */
  public static String defaultMeshOf(String system, String clusterId) {
    return system + "-" + clusterId.substring(0, Math.min(clusterId.length(), CLUSTER_ID_PREFIX));
  }

  /** Whether a mesh has this name, in any environment. */
  public static boolean isNamed(MeshId mesh, String name) {
    return ("/" + mesh.name()).endsWith("/" + name);
  }
}
