package io.meshspan.query.services;

import static io.meshspan.query.traceql.evaluate.TraceTree.NONE;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.query.search.SharedSpanIds;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.node.CallTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the requests and calls in one trace. Iterative, because a trace may be very deep. */
final class TraceAnalysis {
  private final TimeRange range;
  private final double weight;
  private final Traffic traffic;

  /** A span and its role in the trace. Absent references are null. */
  private static final class Node {
    final Span span;
    final ServiceReplica replica;
    Node parent;

    /** The enclosing request, or this node if it is a request. */
    Node request;

    /** The nearest enclosing outgoing span within the request, or this node if it is one. */
    Node outgoing;

    /** For an outgoing span: the outgoing span that wraps it, and the number that it wraps. */
    Node wrapper;

    int nested;
    Optional<CallTarget> target = Optional.empty();
    String operation;

    /** For an outgoing span: the requests that it caused. */
    List<Node> answers = List.of();

    /** For a consumer span: whether it only receives messages, which its children process. */
    boolean isReceive;

    WaitingTime waiting;

    Node(Span span, Traffic traffic) {
      this.span = span;
      this.replica = traffic.replica(span.resource());
      this.operation = traffic.operations.of(span);
    }

    Component service() {
      return replica.service();
    }

    boolean targets(CallTarget.Type type) {
      return target.isPresent() && target.get().type() == type;
    }
  }

  private TraceAnalysis(TimeRange range, double weight, Traffic traffic) {
    this.range = range;
    this.weight = weight;
    this.traffic = traffic;
  }

  /**
   * Adds the requests and calls that start in the range.
   *
   * @param weight the number of traces that this one represents
   */
  static void add(Trace trace, TimeRange range, double weight, Traffic traffic) {
    new TraceAnalysis(range, weight, traffic).run(new TraceTree(SharedSpanIds.separate(trace)));
  }

  private void run(TraceTree tree) {
    Node[] nodes = new Node[tree.size()];
    for (int i : tree.preOrder()) {
      Node node = new Node(tree.span(i), traffic);
      nodes[i] = node;
      node.parent = tree.parent(i) == NONE ? null : nodes[tree.parent(i)];
      if (isRequest(node)) {
        beginRequest(node);
      } else if (node.parent != null) {
        node.request = node.parent.request;
        node.outgoing = node.parent.outgoing;
      }
      if (SpanFacts.isOutgoing(node.span)) {
        beginOutgoing(node);
      }
    }
    for (Node node : nodes) {
      if (node.outgoing == node && (node.nested == 0 || !node.answers.isEmpty())) {
        addOutgoing(node);
      }
      if (node.request == node && hasNoClientSpan(node)) {
        addCallWithoutClientSpan(node);
      }
    }
    for (Node node : nodes) {
      if (node.request == node && !node.isReceive && range.contains(node.span.startEpochNanos())) {
        addRequest(node);
      }
    }
  }

  private static boolean isRequest(Node node) {
    if (SpanFacts.isReport(node.span)) {
      return false;
    }
    SpanKind kind = node.span.kind();
    if (node.parent == null) {
      // Other spans with a missing parent are usually part of a request that has not ended yet.
      return node.span.parent().isEmpty() || kind == SpanKind.SERVER || kind == SpanKind.CONSUMER;
    }
    if (!node.service().equals(node.parent.service())) {
      return true;
    }
    // Two instrumentations of one server nest their spans.
    return kind == SpanKind.CONSUMER
        || (kind == SpanKind.SERVER
            && (node.parent.span.kind() != SpanKind.SERVER
                || !node.replica.equals(node.parent.replica)));
  }

  private static void beginRequest(Node node) {
    node.request = node;
    node.waiting = new WaitingTime(node.span);
    boolean isConsumer = node.span.kind() == SpanKind.CONSUMER;
    if (isConsumer) {
      node.target = SpanFacts.target(node.span);
    }
    Node parent = node.parent;
    if (parent == null) {
      return;
    }
    if (isConsumer
        && parent.replica.equals(node.replica)
        && !SpanFacts.isOutgoing(parent.span)
        && (parent.span.kind() == SpanKind.CONSUMER || parent.span.kind() == SpanKind.CLIENT)) {
      parent.isReceive = true;
      node.target = node.target.isPresent() ? node.target : SpanFacts.target(parent.span);
    }
    Node sender = parent.outgoing;
    if (sender != null) {
      sender.answers = sender.answers.isEmpty() ? new ArrayList<>(1) : sender.answers;
      sender.answers.add(node);
      // The two ends may name one queue differently, as RabbitMQ's exchange and queue do.
      if (isConsumer && sender.targets(CallTarget.Type.QUEUE)) {
        node.target = sender.target;
      } else if (node.targets(CallTarget.Type.QUEUE)) {
        sender.target = node.target;
      }
    }
  }

  /**
   * Of nested client spans only the innermost count, because each of those is one request on the
   * wire.
   */
  private static void beginOutgoing(Node node) {
    Node outer = node.outgoing;
    node.outgoing = node;
    node.target = SpanFacts.target(node.span);
    if (outer == null || !wraps(outer, node)) {
      return;
    }
    node.wrapper = outer;
    outer.nested++;
    // A database or queue may be reached over HTTP.
    if (outer.target.isPresent()
        && (node.target.isEmpty()
            || (node.targets(CallTarget.Type.SERVER) && !outer.targets(CallTarget.Type.SERVER)))) {
      node.target = outer.target;
      node.operation = outer.operation;
    }
  }

  /**
   * Whether {@code inner} implements {@code outer}. Calls from a callback are children too, but
   * start later or have another target.
   */
  private static boolean wraps(Node outer, Node inner) {
    boolean hasOtherTarget =
        outer.target.isPresent()
            && inner.target.isPresent()
            && !inner.targets(CallTarget.Type.SERVER)
            && inner.target.get().type() != outer.target.get().type();
    return !hasOtherTarget && inner.span.startEpochNanos() < outer.span.endEpochNanos();
  }

  private void addOutgoing(Node node) {
    Component caller = node.service();
    Component target = traffic.dependency(node.target, caller);
    boolean isClient = node.span.kind() == SpanKind.CLIENT;
    if (node.targets(CallTarget.Type.QUEUE) || node.answers.isEmpty()) {
      // A message with neither a queue nor a consumer has no target to draw.
      if (isClient || node.target.isPresent()) {
        addClientSpan(node, target, node.span.durationNanos());
        if (target.type() == Component.Type.SERVER) {
          traffic.addUnanswered(target, node.span);
        }
      }
      return;
    }
    List<Component> callees = new ArrayList<>(1);
    long served = 0;
    for (Node answer : node.answers) {
      served = Math.max(served, answer.span.durationNanos());
      if (!callees.contains(answer.service())) {
        callees.add(answer.service());
      }
    }
    for (Component callee : callees) {
      addClientSpan(node, callee, isClient ? served : node.span.durationNanos());
      if (isClient) {
        traffic.addAnswer(Traffic.Destination.of(caller, target, node.operation), callee);
      }
    }
  }

  private void addClientSpan(Node node, Component callee, long servedNanos) {
    // An RPC may fail in an HTTP response that succeeds.
    boolean failed =
        SpanOutcome.isFailure(node.span)
            || (node.wrapper != null
                && node.wrapper.nested == 1
                && SpanOutcome.isFailure(node.wrapper.span));
    ServiceCall call =
        new ServiceCall(node.service(), callee, node.operation, measure(node.span, failed));
    addCall(call, node.request, servedNanos);
  }

  private void addCall(ServiceCall call, Node request, long servedNanos) {
    if (range.contains(call.measurement().startEpochNanos())) {
      traffic.calls.add(call);
    }
    if (request != null) {
      request.waiting.add(call, servedNanos);
    }
  }

  private static boolean hasNoClientSpan(Node request) {
    return request.parent != null
        && request.parent.outgoing == null
        && !request.parent.replica.equals(request.replica)
        && !request.targets(CallTarget.Type.QUEUE);
  }

  /** Derives the call from the callee's span. */
  private void addCallWithoutClientSpan(Node node) {
    Measurement measurement = measure(node.span, SpanOutcome.isFailure(node.span));
    ServiceCall call =
        new ServiceCall(node.parent.service(), node.service(), node.operation, measurement);
    addCall(call, node.parent.request, node.span.durationNanos());
  }

  private void addRequest(Node node) {
    Measurement measurement = measure(node.span, SpanOutcome.isFailure(node.span));
    Node parent = node.parent;
    boolean isConsumer = node.span.kind() == SpanKind.CONSUMER;
    boolean hasCaller = true;
    if (isConsumer && node.targets(CallTarget.Type.QUEUE)) {
      Component sender = parent == null ? node.service() : parent.service();
      Component queue = traffic.dependency(node.target, sender);
      traffic.calls.add(new ServiceCall(queue, node.service(), node.operation, measurement));
    } else if (isConsumer && !node.span.links().isEmpty() && (parent == null || parent.isReceive)) {
      traffic.linkedMessages.add(
          new Traffic.LinkedMessage(
              node.service(), node.operation, measurement, node.span.links().get(0)));
    } else {
      hasCaller = parent != null;
    }
    SpanKind kind = node.span.kind();
    boolean isJob =
        parent == null && !isConsumer && kind != SpanKind.SERVER && kind != SpanKind.UNSPECIFIED;
    traffic.requests.add(
        new ServiceRequest(
            node.replica, node.operation, measurement, hasCaller, isJob, node.waiting.waits()));
  }

  private Measurement measure(Span span, boolean failed) {
    return new Measurement(
        span.startEpochNanos(),
        span.durationNanos(),
        failed,
        span.traceId(),
        weight * SpanFacts.adjustedCount(span));
  }
}
