package io.meshspan.mesh.node;

import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.routing.LinkCosts;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * The costs of all links as this node sees them: its own by forecast, the others by gossip. Links
 * to avoid have no cost.
 */
final class LinkCostView {
  private static final LinkQuality UNUSABLE = new LinkQuality(0, 0, 1);

  private final NodeId self;
  private final Topology topology;
  private final Supplier<SortedMap<NodeId, LinkQuality>> own;
  private final Supplier<Map<MeshLink, LinkQuality>> others;
  private final DoubleSupplier lossWeight;
  private final Set<NodeId> avoidedNodes = new ConcurrentSkipListSet<>();
  private final Set<MeshLink> avoidedLinks = new ConcurrentSkipListSet<>();

  LinkCostView(
      NodeId self,
      Topology topology,
      Supplier<SortedMap<NodeId, LinkQuality>> own,
      Supplier<Map<MeshLink, LinkQuality>> others,
      DoubleSupplier lossWeight) {
    this.self = self;
    this.topology = topology;
    this.own = own;
    this.others = others;
    this.lossWeight = lossWeight;
  }

  LinkCosts current() {
    return with(own.get());
  }

  /** The costs, with the given quality of this node's own links. */
  LinkCosts with(SortedMap<NodeId, LinkQuality> ownLinks) {
    Map<MeshLink, LinkQuality> known = new TreeMap<>(others.get());
    ownLinks.forEach((neighbour, quality) -> known.put(MeshLink.between(self, neighbour), quality));
    topology.links().stream().filter(this::isAvoided).forEach(link -> known.put(link, UNUSABLE));
    return new LinkCosts(known, lossWeight.getAsDouble());
  }

  private boolean isAvoided(MeshLink link) {
    return avoidedLinks.contains(link)
        || avoidedNodes.contains(link.low())
        || avoidedNodes.contains(link.high());
  }

  /** Excludes a node from all routes; false if it was excluded. */
  boolean avoid(NodeId node) {
    return avoidedNodes.add(node);
  }

  /** Excludes a link from all routes; false if it was excluded. */
  boolean avoid(MeshLink link) {
    return avoidedLinks.add(link);
  }

  /** Ends {@link #avoid(NodeId)}; false if the node was not excluded. */
  boolean admit(NodeId node) {
    return avoidedNodes.remove(node);
  }

  /** Ends {@link #avoid(MeshLink)}; false if the link was not excluded. */
  boolean admit(MeshLink link) {
    return avoidedLinks.remove(link);
  }
}
