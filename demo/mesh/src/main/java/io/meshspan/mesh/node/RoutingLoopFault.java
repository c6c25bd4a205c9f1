package io.meshspan.mesh.node;

import io.meshspan.mesh.forwarding.Routes;
import io.meshspan.mesh.routing.Route;
import io.meshspan.mesh.topology.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Fault injection: sends messages back to where they came from, like a node with outdated routes.
 */
record RoutingLoopFault(NodeId self, Routes routes, NodeFaults faults) implements Routes {
  @Override
  public Optional<Route> to(NodeId destination, Optional<NodeId> from) {
    return from.isPresent() && faults.hits(NodeFault.ROUTING_LOOP)
        ? from.map(neighbour -> new Route(List.of(self, neighbour), 0))
        : routes.to(destination, from);
  }
}
