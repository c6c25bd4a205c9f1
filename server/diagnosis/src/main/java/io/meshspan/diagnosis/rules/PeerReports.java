package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.node.Failure;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.node.Pair;
import io.meshspan.diagnosis.servers.Quorums;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Records what nodes report about their peers: failures to reach them, departures and aliases. */
final class PeerReports implements Rule {
  private static final String LOST = "mesh.node.lost";
  private static final String LEFT = "mesh.node.left";
  private static final String DISCOVERED = "mesh.node.discovered";
  static final Set<String> EVENTS = Set.of(LOST, LEFT, DISCOVERED);

  private final Nodes nodes;
  private final LastContacts contacts;

  PeerReports(Nodes nodes, LastContacts contacts) {
    this.nodes = nodes;
    this.contacts = contacts;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add("mesh.node_discovery", this::onDiscovery);
    spans.add("raft.log_replicate", this::onReplication);
    spans.add("mesh.link_change", this::onLinkChange);
    for (String name : List.of("spiffe.svid_fetch", "spiffe.svid_renewal")) {
      spans.add(name, (span, node, now) -> nodes.alias(Attributes.text(span, "spiffe.id"), node));
    }
    spans.addContacts(
        contact -> {
          if (contact.isCall()) {
            contact.to().service().addCaller(contact.from().service());
          }
        });
  }

  /** In an idle cluster, this is the only sign that a partition has healed. */
  private void onLinkChange(Span span, Node node, long now) {
    if (Attributes.text(span, "mesh.link.state").equals("up")) {
      nodes
          .find(node, Attributes.text(span, "mesh.peer.id"))
          .filter(peer -> !peer.equals(node))
          .ifPresent(peer -> contacts.onReachedAgain(Pair.of(node, peer), now));
    }
  }

  private void onReplication(Span span, Node node, long now) {
    if (span.kind() == SpanKind.CLIENT
        && Attributes.text(span, "raft.replication.outcome").equals("unreachable")
        && !Quorums.covers(span)) { // those servers report link changes, which arrive sooner
      Failure failure =
          new Failure(now, Failure.Cause.UNKNOWN, false, SpanRef.of(span, node.name()));
      nodes
          .find(node, Attributes.text(span, "raft.follower.id"))
          .ifPresent(peer -> peer.missedBy(node, failure));
    }
  }

  private void onDiscovery(Span span, Node node, long now) {
    nodes.alias(Attributes.text(span, "mesh.source.address"), node);
    for (Event event : span.events()) {
      String id = Attributes.text(event.attributes(), "mesh.peer.id");
      Optional<Node> named =
          event.name().equals(LOST) ? nodes.findOrAdd(node, id, now) : nodes.find(node, id);
      named.filter(peer -> !peer.equals(node)).ifPresent(peer -> on(event, span, node, peer, now));
    }
  }

  private void on(Event event, Span span, Node node, Node peer, long now) {
    switch (event.name()) {
      case LOST ->
          peer.missedBy(
              node, new Failure(now, Failure.Cause.UNKNOWN, true, SpanRef.of(span, node.name())));
      case LEFT -> nodes.onLeft(peer, now);
      case DISCOVERED -> {
        if (peer.reachedBy(node, now)) {
          contacts.onReachedAgain(Pair.of(node, peer), now);
        }
      }
      default -> {}
    }
  }
}
