package io.meshspan.demo.load.mesh;

import io.meshspan.api.mesh.ClientQuota;
import io.meshspan.api.mesh.HandshakeProblem;
import io.meshspan.api.mesh.LinkReason;
import io.meshspan.api.mesh.LinkState;
import io.meshspan.api.mesh.MeshSpans;
import io.meshspan.api.mesh.MessageForwardingSpan;
import io.meshspan.api.mesh.NodeDiscoverySpan;
import io.meshspan.api.mesh.RouteCalculationSpan;
import io.meshspan.api.mesh.WatcherState;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Messages over several hops, their routes, and node discovery. */
final class MeshScenarios extends Scenarios {
  private static final ZipfDistribution<String> TYPES =
      ZipfDistribution.of(
          1.1,
          List.of(
              "sensor_reading",
              "chat",
              "route_update",
              "presence",
              "block_request",
              "file_chunk",
              "key_rotation",
              "telemetry_digest"));

  private final MlScenarios ml;
  private final SpiffeScenarios spiffe;
  private final RareValueSchedule rarePeer;
  private final RareValueSchedule rareMessage;
  private long messages = 1;

  MeshScenarios(
      ScenarioContext context,
      MlScenarios ml,
      SpiffeScenarios spiffe,
      RareValueSchedule rarePeer,
      RareValueSchedule rareMessage) {
    super(context);
    this.ml = ml;
    this.spiffe = spiffe;
    this.rarePeer = rarePeer;
    this.rareMessage = rareMessage;
  }

  /** A message over one to four hops. */
  void message() {
    List<SimulatedNode> path = path();
    Message message = message(path, random.oneOf(TYPES));
    forward(path, 1, message, receiver -> context.take(receiver, 120));
  }

  /** A node looks for others and connects to those it found. */
  void discovery() {
    SimulatedNode node = context.anyNode();
    try (NodeDiscoverySpan span = node.meshspan().mesh().nodeDiscovery(node.name())) {
      context.take(node, 1_500);
      List<SimulatedNode> peers = context.peersOf(node);
      int found = random.between(2, peers.size());
      context.atOnce(peers.subList(0, found), peer -> spiffe.handshake(node, peer));
      span.nodesDiscovered(found).nodesLost(random.happens(0.05) ? 1 : 0);
      context.fails(span, SimulatedFailure.UNREACHABLE, peers.get(0).name());
    }
  }

  /** A node stops and starts, and a neighbour sees the link go down and up. */
  void restart() {
    SimulatedNode node = context.anyNode();
    SimulatedNode peer = context.peerOf(node);
    MeshSpans neighbour = peer.meshspan().mesh();
    node.meshspan().mesh().nodeStop(node.name()).run(span -> context.take(node, 50));
    neighbour
        .linkChange(node.name(), LinkState.DOWN)
        .linkReason(LinkReason.CLOSED)
        .run(span -> context.take(peer, 20));
    node.meshspan().mesh().nodeStart(node.name()).run(span -> context.take(node, 20_000));
    neighbour.linkChange(node.name(), LinkState.UP).run(span -> context.take(peer, 20));
  }

  /** A node stands still for a short collection. */
  void pause() {
    SimulatedNode node = context.anyNode();
    node.meshspan()
        .mesh()
        .nodePause()
        .gcName("G1 Young Generation")
        .gcCause("G1 Evacuation Pause")
        .run(span -> context.take(node, 100_000));
  }

  /** A node reports a half-full disk, a certificate with two months left, and a watcher's stop. */
  void status() {
    SimulatedNode node = context.anyNode();
    MeshSpans spans = node.meshspan().mesh();
    spans
        .diskStatus("/var/lib/mesh")
        .diskSize(500L << 30)
        .diskFree(250L << 30)
        .run(span -> context.take(node, 20));
    spans
        .certificateStatus(60 * 86_400, 90 * 86_400)
        .certificateSubject("CN=" + node.name())
        .run(span -> context.take(node, 20));
    spans.watcherStatus("load", WatcherState.STOPPED).run(span -> context.take(node, 20));
  }

  /** All nodes report the same view of their group. */
  void view() {
    List<String> members = context.names();
    context.atOnce(
        context.nodes(),
        node ->
            node.meshspan()
                .mesh()
                .view(members)
                .coordinatorId(members.get(0))
                .groupId("gossip")
                .viewId(members.size())
                .run(span -> context.take(node, 5)));
  }

  /** A peer rejects one login. */
  void rejectedLogin() {
    SimulatedNode node = context.anyNode();
    node.meshspan()
        .mesh()
        .handshakeFailure(context.peerOf(node).name(), node.name(), HandshakeProblem.LOGIN)
        .run(span -> context.take(node, 20));
  }

  /** A client mistypes its password once. Then it sends a burst, and is briefly throttled. */
  void clientBurst() {
    SimulatedNode node = context.anyNode();
    MeshSpans spans = node.meshspan().mesh();
    String user = "user-" + random.between(1, 1_000_000);
    spans.loginFailure(1).user(user).mechanism("PLAIN").run(span -> context.take(node, 20));
    spans.requestBacklog(40, 0.02).run(span -> context.take(node, 30_000));
    spans
        .clientThrottle(ClientQuota.WRITE, 0.02)
        .user(user)
        .run(span -> context.take(node, 30_000));
  }

  /** Sends a message to a neighbour, as part of the current trace. */
  void send(SimulatedNode from, SimulatedNode to, String type, Consumer<SimulatedNode> onArrival) {
    List<SimulatedNode> path = List.of(from, to);
    forward(path, 1, message(path, type), onArrival);
  }

  /** Sends a message to each peer at the same time. */
  void sendToPeers(SimulatedNode from, String type, Consumer<SimulatedNode> onArrival) {
    context.atOnce(context.peersOf(from), peer -> send(from, peer, type, onArrival));
  }

  void route(SimulatedNode from, List<SimulatedNode> path, String destination) {
    MeshSpans spans = from.meshspan().mesh();
    try (RouteCalculationSpan span = spans.routeCalculation(from.name(), destination)) {
      context.take(from, 60);
      if (random.happens(0.4)) {
        ml.infer(from, "link-quality");
      }
      span.routeHops(path.size() - 1).routeCost(path.size() * (0.5 + random.share()));
      span.routePath(path.stream().map(SimulatedNode::name).toList());
    }
  }

  private void forward(
      List<SimulatedNode> path, int hop, Message message, Consumer<SimulatedNode> onArrival) {
    SimulatedNode sender = path.get(hop - 1);
    SimulatedNode receiver = path.get(hop);
    TraceContext sent;
    try (MessageForwardingSpan span = message.span(sender.meshspan().mesh(), hop)) {
      if (path.size() > 2 || random.happens(0.3)) {
        route(sender, path.subList(hop - 1, path.size()), message.destination());
      }
      span.nextHopId(receiver.name());
      context.take(sender, 90);
      if (context.fails(span, SimulatedFailure.TIMED_OUT, receiver.name())) {
        return;
      }
      sent = span.trace();
    }
    context.travel();
    MeshSpans receiving = receiver.meshspan().mesh().continuing(received(sent));
    try (MessageForwardingSpan span = message.span(receiving.as(SpanKind.CONSUMER), hop)) {
      span.previousHopId(sender.name());
      context.take(receiver, 70);
      if (context.fails(span, SimulatedFailure.OVERLOADED, receiver.name())) {
        return;
      }
      if (hop + 1 < path.size()) {
        forward(path, hop + 1, message, onArrival);
      } else {
        onArrival.accept(receiver);
      }
    }
  }

  private Message message(List<SimulatedNode> path, String type) {
    String id = rareMessage.isDue() ? RareValues.MESSAGE_ID : "m-" + messages++;
    String destination = rarePeer.isDue() ? RareValues.PEER : path.get(path.size() - 1).name();
    return new Message(id, path.get(0).name(), destination, type, random.around(900));
  }

  private List<SimulatedNode> path() {
    List<SimulatedNode> path = new ArrayList<>();
    path.add(context.anyNode());
    int hops = random.happens(0.4) ? 1 : random.between(2, 4);
    while (path.size() <= hops) {
      SimulatedNode next = context.peerOf(path.get(path.size() - 1));
      if (!path.contains(next)) {
        path.add(next);
      }
    }
    return path;
  }

  private record Message(String id, String source, String destination, String type, long size) {
    MessageForwardingSpan span(MeshSpans spans, int hop) {
      return spans
          .messageForwarding(source, destination, id)
          .messageSize(size)
          .messageHop(hop)
          .messageType(type);
    }
  }
}
