package io.meshspan.instrumentation.common.server;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The identity of a server, from its own configuration.
 *
 * @param system the service's name, in lower case
 * @param nodeId the id within the cluster, such as a number or a UUID
 * @param clusterId empty if the system has none
 */
public record ServerIdentity(String system, String nodeId, String clusterId) {
  /** Sorts numbers by value, and UUIDs alphabetically. */
  private static final Comparator<String> ID_ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  /** This node's name: the system, a hyphen and the node's id. */
  public String name() {
    return nameOf(nodeId);
  }

  /** The name of a node of the same cluster. The id's {@code toString()} is its node id. */
  public String nameOf(Object id) {
    return system + "-" + id;
  }

  /** The names of nodes of the same cluster, in the order of their ids. */
  public List<String> namesOf(Collection<?> ids) {
    return ids.stream().map(Object::toString).sorted(ID_ORDER).map(this::nameOf).toList();
  }
}
