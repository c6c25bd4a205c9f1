package io.meshspan.mesh.node;

import io.meshspan.mesh.consensus.ReplicatedSettings;
import io.meshspan.mesh.forwarding.Forwarder;
import io.meshspan.mesh.forwarding.MessagePolicy;
import io.meshspan.mesh.gossip.Gossip;
import io.meshspan.mesh.identity.NodeIdentity;
import io.meshspan.mesh.learning.LinkForecast;
import io.meshspan.mesh.link.LinkMonitor;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.routing.RouteTable;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.topology.Topology;
import io.meshspan.mesh.transport.Frame;
import io.meshspan.mesh.transport.LinkEmulation;
import io.meshspan.mesh.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The components of a node.
 *
 * @param inbox handles messages for this node
 */
record NodeContext(
    NodeId self,
    Topology topology,
    NodeIdentity identity,
    Transport transport,
    LinkMonitor links,
    LinkForecast forecast,
    ReplicatedSettings settings,
    Gossip gossip,
    LinkCostView costs,
    RouteTable routes,
    AtomicReference<Consumer<Frame.Message>> inbox,
    Forwarder forwarder,
    NodeFaults faults) {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  static NodeContext create(
      NodeOptions options,
      NodeTracing tracing,
      NodeIdentity identity,
      ReplicatedSettings settings,
      Transport transport,
      Gossip gossip,
      NodeLedger ledger,
      NodeFaults faults,
      MessagePolicy policy) {
    Topology topology = options.topology();
    NodeId self = options.self();
    LinkMonitor links =
        new LinkMonitor(
            topology.neighboursOf(self), transport::send, PROBE_TIMEOUT, System::nanoTime);
    LinkForecast forecast =
        new LinkForecast(
            topology.neighboursOf(self),
            LinkEmulation.DAY,
            System::currentTimeMillis,
            tracing.meshspan());
    LinkCostView costs =
        new LinkCostView(
            self,
            topology,
            () -> forecast.expected(links.qualities()),
            gossip::links,
            () -> ledger.lossWeight().orElseGet(() -> lossWeight(settings)));
    RouteTable routes =
        new RouteTable(
            self,
            topology,
            tracing.meshspan(),
            known -> costs.with(forecast.expectedInSpans(links.qualities())));
    AtomicReference<Consumer<Frame.Message>> inbox = new AtomicReference<>(message -> {});
    Forwarder forwarder =
        new Forwarder(
            self,
            new RoutingLoopFault(self, routes::to, faults),
            transport::send,
            tracing.meshspan(),
            policy,
            message -> inbox.get().accept(message));
    return new NodeContext(
        self, topology, identity, transport, links, forecast, settings, gossip, costs, routes,
        inbox, forwarder, faults);
  }

  /** The weight of loss in the settings: applies until the DAO decides on one. */
  private static double lossWeight(ReplicatedSettings settings) {
    String setting = settings.all().getOrDefault(NodeRegistration.LOSS_WEIGHT, "");
    try {
      double weight = Double.parseDouble(setting);
      return weight >= 0 ? weight : NodeRegistration.DEFAULT_LOSS_WEIGHT;
    } catch (NumberFormatException e) {
      return NodeRegistration.DEFAULT_LOSS_WEIGHT;
    }
  }

  List<NodeId> others() {
    return topology.nodes().stream().filter(node -> !node.equals(self)).toList();
  }

  /** The expected quality of this node's links. */
  SortedMap<NodeId, LinkQuality> expectedLinks() {
    return forecast.expected(links.qualities());
  }

  List<NodeId> neighbours() {
    return topology.neighboursOf(self);
  }

  /** Peers that are reachable and have announced themselves; all peers if there are none. */
  List<NodeId> activePeers() {
    Set<NodeId> reachable = gossip.reachable();
    Set<NodeId> present = gossip.present();
    List<NodeId> active =
        others().stream().filter(reachable::contains).filter(present::contains).toList();
    return active.isEmpty() ? others() : active;
  }
}
