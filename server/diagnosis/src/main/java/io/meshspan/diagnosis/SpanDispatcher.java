package io.meshspan.diagnosis;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.jvm.RuntimeRule;
import io.meshspan.diagnosis.detect.links.MessageRule;
import io.meshspan.diagnosis.detect.replication.WatcherStatuses;
import io.meshspan.diagnosis.detect.requests.RequestRule;
import io.meshspan.diagnosis.topology.contact.ChildSpan;
import io.meshspan.diagnosis.topology.contact.ContactFinder;
import io.meshspan.diagnosis.topology.contact.KindInference;
import io.meshspan.diagnosis.topology.contact.RecentSpans;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeAssigner;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Optional;

/** Assigns each received span to its node, and passes it to the rules that subscribe to it. */
record SpanDispatcher(
    RuleSet rules,
    RuleGuard ofNodes,
    NodeAssigner nodes,
    KindInference spanKinds,
    RecentSpans recent,
    ContactFinder contacts,
    RequestRule requests,
    RuntimeRule runtime,
    WatcherStatuses watchers) {

  /** Processes spans that arrive at {@code now}. */
  void observe(List<Span> received, long now) {
    List<Span> batch = LogSpans.without(received);
    if (batch.size() < received.size()) {
      received.stream()
          .filter(LogSpans::isLog)
          .forEach(log -> ofNodes.run(() -> onLog(log, now), now));
    }
    if (batch.isEmpty()) {
      return;
    }
    recent.prefetch(batch);
    for (Span span : withKinds(batch, now)) {
      try {
        observe(requests.graph().withRoute(requests.withLoggedException(span)), now);
      } catch (RuntimeException | Error e) {
        ofNodes.failed(e, now);
      }
    }
    contacts.joinBatch();
  }

  /** Logs are no sign of life and create no node, so they cannot begin or end an alert. */
  private void onLog(Span log, long now) {
    Optional<Node> node = nodes.senderOf(log.resource());
    if (log.events().isEmpty()) {
      node.ifPresent(sender -> runtime.index().addErrorCount(log, sender, now));
    } else {
      requests.onLogRecord(log, node);
    }
  }

  private List<Span> withKinds(List<Span> batch, long now) {
    try {
      return spanKinds.apply(batch, now);
    } catch (RuntimeException e) {
      ofNodes.failed(e, now);
      return batch;
    }
  }

  private void observe(Span span, long now) {
    List<Rule.Handler> handlers = rules.handlersOf(span.name());
    boolean isTyped = handlers != null;
    if (isTyped && runtime.takePending(span, now)) {
      return;
    }
    Node node = nodes.add(span, isTyped, isTyped && !handlers.isEmpty(), now);
    if (node == null) {
      if (span.name().equals(SpanNames.MESH_WATCHER_STATUS) && nodes.isCurrent(span, now)) {
        watchers.onStatus(span, now);
      }
      return;
    }
    node.service().onSpan(span);
    boolean isHop =
        isTyped && span.kind() == SpanKind.CONSUMER && span.name().equals(MessageRule.SPAN);
    boolean sharesId = !isTyped && contacts.sharesId(span, node);
    if (!sharesId && !node.isWatched()) {
      recent.add(span, node, isHop ? MessageRule.tag(span) : span.name().hashCode(), isTyped, now);
    }
    contacts.add(
        span,
        node,
        isHop ? ChildSpan.Type.HOP : isTyped ? ChildSpan.Type.TYPED : ChildSpan.Type.UNTYPED,
        sharesId,
        now);
    if (!isTyped && span.kind() == SpanKind.SERVER) {
      handlers = rules.requestHandlers();
    }
    if (handlers != null) {
      pass(span, node, handlers, now);
    }
    pass(span, node, rules.handlersOfAll(isTyped), now);
  }

  private static void pass(Span span, Node node, List<Rule.Handler> handlers, long now) {
    for (int i = 0; i < handlers.size(); i++) {
      handlers.get(i).on(span, node, now);
    }
  }
}
