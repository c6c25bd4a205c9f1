package io.meshspan.instrumentation.common.server;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The identity of a server, from its own configuration.
 *
 * @param system the service's name, in lower case
 * @param nodeId the id within the cluster, such as a number or a UUID
 * @param clusterId empty if the system has none
 * @param clusterName what users see of the cluster, in the name of its mesh
 */
public record ServerIdentity(String system, String nodeId, String clusterId, String clusterName) {
  private static final int SHORT_ID_LENGTH = 8;

  /** Sorts numbers by value, and UUIDs alphabetically. */
  private static final Comparator<String> ID_ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  /** For a cluster that has only a random id. The start of that id is its name. */
  public ServerIdentity(String system, String nodeId, String clusterId) {
    this(system, nodeId, clusterId, shortened(clusterId));
  }

  /** Returns enough of a random id, such as a UUID, to tell it from others. */
  public static String shortened(String id) {
    return id.substring(0, Math.min(id.length(), SHORT_ID_LENGTH));
  }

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
    List<String> names = new ArrayList<>();
    for (Object id : ids) {
      names.add(nameOf(id));
    }
    names.sort(ID_ORDER); // all have the same prefix
    return names;
  }
}
