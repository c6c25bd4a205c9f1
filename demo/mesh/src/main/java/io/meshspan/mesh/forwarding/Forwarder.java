package io.meshspan.mesh.forwarding;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.MessageForwardingSpan;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.routing.Route;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.mesh.transport.Frame;
import io.meshspan.mesh.transport.FrameCodec;
import io.meshspan.mesh.transport.SendOutcome;
import io.opentelemetry.api.trace.SpanKind;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Sends, receives and forwards the messages of one node.
 *
 * <pre>{@code
 * Forwarder forwarder =
 *     new Forwarder(self, routeTable::to, transport::send, meshspan, policy, message -> …);
 * forwarder.send(destination, "hello", "good morning");
 * forwarder.receive(neighbour, message);
 * }</pre>
 *
 * <p>Thread-safe; does not block.
 */
public final class Forwarder {
  private static final int MAX_RECENT_IDS = 4096;

  private final NodeId self;
  private final Routes routes;
  private final BiFunction<NodeId, Frame, SendOutcome> links;
  private final Meshspan meshspan;
  private final MessagePolicy policy;
  private final Consumer<Frame.Message> inbox;
  private final RecentIds seen = new RecentIds(MAX_RECENT_IDS);
  private final String idPrefix;
  private final AtomicLong lastNumber = new AtomicLong();
  private final AtomicLong forwarded = new AtomicLong();
  private final AtomicLong delivered = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();

  /**
   * @param policy messages that it does not allow are dropped and counted
   * @param inbox gets messages for this node, inside the CONSUMER span
   */
  public Forwarder(
      NodeId self,
      Routes routes,
      BiFunction<NodeId, Frame, SendOutcome> links,
      Meshspan meshspan,
      MessagePolicy policy,
      Consumer<Frame.Message> inbox) {
    this.self = self;
    this.routes = routes;
    this.links = links;
    this.meshspan = meshspan;
    this.policy = policy;
    this.inbox = inbox;
    // Ids must differ from those before a restart.
    this.idPrefix = self + "-" + Long.toString(System.currentTimeMillis(), 36) + "-";
  }

  /**
   * Sends a message from this node.
   *
   * @return whether a neighbour accepted it
   */
  public boolean send(NodeId destination, String type, String body) {
    String id = idPrefix + lastNumber.incrementAndGet();
    Frame.Message message =
        new Frame.Message(id, self, destination, type, 1, TraceContext.none(), body);
    seen.add(id);
    return forward(message, 1, Optional.empty());
  }

  /** Handles a message from a neighbour: delivers, forwards or drops it. */
  public void receive(NodeId neighbour, Frame.Message message) {
    try (MessageForwardingSpan span = span(SpanKind.CONSUMER, message, message.hop())) {
      span.messageSize(FrameCodec.encode(message).length).previousHopId(neighbour.toString());
      if (!seen.add(message.id())) {
        drop(span, "the message was here before");
      } else if (message.destination().equals(self)) {
        delivered.incrementAndGet();
        deliver(span, message);
      } else if (message.hop() >= Frame.Message.MAX_HOPS) {
        drop(span, "the message has crossed too many links");
      } else if (forward(message, message.hop() + 1, Optional.of(neighbour))) {
        forwarded.incrementAndGet();
      }
    }
  }

  public ForwardingCounts counts() {
    return new ForwardingCounts(lastNumber.get(), forwarded.get(), delivered.get(), dropped.get());
  }

  private boolean forward(Frame.Message message, int hop, Optional<NodeId> from) {
    try (MessageForwardingSpan span = span(SpanKind.PRODUCER, message, hop)) {
      Frame.Message next = message.forHop(hop, span.trace());
      int bytes = FrameCodec.encode(next).length;
      span.messageSize(bytes);
      if (!policy.allows(next, bytes)) {
        return drop(span, "the message policy does not let it go on");
      }
      Optional<Route> route = routes.to(message.destination(), from);
      if (route.isEmpty()) {
        return drop(span, "no route to the destination");
      }
      span.nextHopId(route.get().nextHop().toString());
      SendOutcome outcome = links.apply(route.get().nextHop(), next);
      return outcome == SendOutcome.ACCEPTED || drop(span, "the link refused it: " + outcome);
    }
  }

  private MessageForwardingSpan span(SpanKind kind, Frame.Message message, int hop) {
    var family = meshspan.mesh().as(kind);
    // A PRODUCER span continues the current span: the CONSUMER span of the same message, or none.
    var start = kind == SpanKind.CONSUMER ? family.continuing(message.trace()) : family;
    return start
        .messageForwarding(
            message.source().toString(), message.destination().toString(), message.id())
        .messageHop(hop)
        .messageType(message.type());
  }

  private void deliver(MessageForwardingSpan span, Frame.Message message) {
    try {
      inbox.accept(message);
    } catch (RuntimeException e) {
      span.failed(e);
    }
  }

  private boolean drop(MessageForwardingSpan span, String reason) {
    dropped.incrementAndGet();
    span.failed(reason);
    return false;
  }
}
