package io.meshspan.mesh.forwarding;

import io.meshspan.mesh.routing.Route;
import io.meshspan.mesh.topology.NodeId;
import java.util.Optional;

/** Finds routes. */
@FunctionalInterface
public interface Routes {
  /**
   * The route to a node; empty if there is none.
   *
   * @param from the neighbour that sent the message; empty for this node's own messages
   */
  Optional<Route> to(NodeId destination, Optional<NodeId> from);
}
