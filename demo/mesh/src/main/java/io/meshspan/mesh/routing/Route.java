package io.meshspan.mesh.routing;

import io.meshspan.mesh.topology.NodeId;
import java.util.List;

/**
 * A path through the mesh.
 *
 * @param path all nodes including source and destination, at least two
 * @param cost sum of the links' costs
 */
public record Route(List<NodeId> path, double cost) {
  public Route {
    path = List.copyOf(path);
    if (path.size() < 2) {
      throw new IllegalArgumentException("a route must have at least two nodes, got " + path);
    }
  }

  public NodeId nextHop() {
    return path.get(1);
  }

  public int hops() {
    return path.size() - 1;
  }

  public List<String> names() {
    return path.stream().map(NodeId::toString).toList();
  }
}
