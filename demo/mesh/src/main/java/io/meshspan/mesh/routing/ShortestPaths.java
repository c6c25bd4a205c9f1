package io.meshspan.mesh.routing;

import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.AsSubgraph;
import org.jgrapht.graph.SimpleWeightedGraph;

/** The mesh as a weighted graph. */
final class ShortestPaths {
  private final SimpleWeightedGraph<NodeId, MeshLink> graph =
      new SimpleWeightedGraph<>(MeshLink.class);

  ShortestPaths(Topology topology, LinkCosts costs) {
    topology.nodes().forEach(graph::addVertex);
    for (MeshLink link : topology.links()) {
      costs
          .of(link)
          .ifPresent(
              cost -> {
                graph.addEdge(link.low(), link.high(), link);
                graph.setEdgeWeight(link, cost);
              });
    }
  }

  /** The cheapest route; empty if there is none, or if both nodes are the same. */
  Optional<Route> between(NodeId source, NodeId destination) {
    return between(graph, source, destination);
  }

  /** The cheapest route that avoids a node. */
  Optional<Route> avoiding(NodeId avoided, NodeId source, NodeId destination) {
    Set<NodeId> others = new HashSet<>(graph.vertexSet());
    others.remove(avoided);
    return between(new AsSubgraph<>(graph, others), source, destination);
  }

  private static Optional<Route> between(
      Graph<NodeId, MeshLink> graph, NodeId source, NodeId destination) {
    if (source.equals(destination)
        || !graph.containsVertex(source)
        || !graph.containsVertex(destination)) {
      return Optional.empty();
    }
    GraphPath<NodeId, MeshLink> path =
        DijkstraShortestPath.findPathBetween(graph, source, destination);
    return path == null
        ? Optional.empty()
        : Optional.of(new Route(path.getVertexList(), path.getWeight()));
  }
}
