package io.meshspan.mesh.node;

import io.meshspan.mesh.gossip.Gossip;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.NodeId;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Publishes the quality of this node's links after significant changes. Used by one thread. */
final class LinkPublisher {
  private static final double RTT_CHANGE = 0.2;
  private static final double LOSS_CHANGE = 0.1;

  private final Supplier<SortedMap<NodeId, LinkQuality>> links;
  private final Gossip gossip;
  private Map<NodeId, LinkQuality> published = Map.of();

  LinkPublisher(Supplier<SortedMap<NodeId, LinkQuality>> links, Gossip gossip) {
    this.links = links;
    this.gossip = gossip;
  }

  void publishChanges() {
    Map<NodeId, LinkQuality> now = Map.copyOf(links.get());
    if (now.entrySet().stream().anyMatch(link -> hasChanged(link.getKey(), link.getValue()))) {
      gossip.publish(now);
      published = now;
    }
  }

  private boolean hasChanged(NodeId neighbour, LinkQuality now) {
    LinkQuality last = published.get(neighbour);
    return last == null
        || Math.abs(now.rttMillis() - last.rttMillis()) > 0.5 + RTT_CHANGE * last.rttMillis()
        || Math.abs(now.loss() - last.loss()) > LOSS_CHANGE;
  }
}
