package io.meshspan.instrumentation.common.server;

import java.util.Collection;
import java.util.List;

/**
 * Who a server is, by its own configuration.
 *
 * @param system the service's name, such as {@code kafka}
 * @param clusterId empty if the system has none
 */
public record ServerIdentity(String system, long nodeId, String clusterId) {
  /** This node's name, such as {@code kafka-1}. */
  public String name() {
    return nameOf(nodeId);
  }

  /** The name of a node of the same cluster. */
  public String nameOf(long id) {
    return system + "-" + id;
  }

  /** The names of nodes of the same cluster, in the order of their ids. */
  public List<String> namesOf(Collection<Long> ids) {
    return ids.stream().sorted().map(this::nameOf).toList();
  }
}
