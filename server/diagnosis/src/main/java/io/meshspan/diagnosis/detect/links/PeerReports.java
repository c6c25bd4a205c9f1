package io.meshspan.diagnosis.detect.links;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.RaftStatuses;
import io.meshspan.diagnosis.topology.node.ContactFailure;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodePair;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.EventNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Records what nodes report about their peers: failures to reach them, departures and aliases. */
public final class PeerReports implements Rule {
  private static final String LOST = EventNames.MESH_NODE_LOST;
  private static final String LEFT = EventNames.MESH_NODE_LEFT;
  private static final String DISCOVERED = EventNames.MESH_NODE_DISCOVERED;
  public static final Set<String> EVENTS = Set.of(LOST, LEFT, DISCOVERED);

  private final Nodes nodes;
  private final LastContacts contacts;

  public PeerReports(Nodes nodes, LastContacts contacts) {
    this.nodes = nodes;
    this.contacts = contacts;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.MESH_NODE_DISCOVERY, this::onDiscovery);
    spans.add(SpanNames.RAFT_LOG_REPLICATE, this::onReplication);
    spans.add(SpanNames.MESH_LINK_CHANGE, this::onLinkChange);
    for (String name : List.of(SpanNames.SPIFFE_SVID_FETCH, SpanNames.SPIFFE_SVID_RENEWAL)) {
      spans.add(
          name,
          (span, node, now) -> nodes.alias(Attributes.text(span, AttributeNames.SPIFFE_ID), node));
    }
    for (String name : List.of(SpanNames.RAFT_STATUS, SpanNames.MESH_VIEW)) {
      spans.add(
          name,
          (span, node, now) ->
              nodes.alias(Attributes.text(span, AttributeNames.MESH_MEMBER_ID), node));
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
    if (Attributes.text(span, AttributeNames.MESH_LINK_STATE)
        .equals(EnumValues.MESH_LINK_STATE_UP)) {
      nodes
          .find(node, Attributes.text(span, AttributeNames.MESH_PEER_ID))
          .filter(peer -> !peer.equals(node))
          .ifPresent(peer -> contacts.onReachedAgain(NodePair.of(node, peer), now));
    }
  }

  private void onReplication(Span span, Node node, long now) {
    if (span.kind() == SpanKind.CLIENT
        && Attributes.text(span, AttributeNames.RAFT_REPLICATION_OUTCOME)
            .equals(EnumValues.RAFT_REPLICATION_OUTCOME_UNREACHABLE)
        && !RaftStatuses.reportsStatus(
            span)) { // those servers report link changes, which arrive sooner
      ContactFailure failure =
          new ContactFailure(
              now, ContactFailure.Cause.UNKNOWN, false, SpanRef.of(span, node.name()));
      nodes
          .find(node, Attributes.text(span, AttributeNames.RAFT_FOLLOWER_ID))
          .ifPresent(peer -> peer.failures().add(node, failure));
    }
  }

  private void onDiscovery(Span span, Node node, long now) {
    nodes.alias(Attributes.text(span, AttributeNames.MESH_SOURCE_ADDRESS), node);
    for (Event event : span.events()) {
      String id = Attributes.text(event.attributes(), AttributeNames.MESH_PEER_ID);
      Optional<Node> named =
          event.name().equals(LOST) ? nodes.findOrAdd(node, id, now) : nodes.find(node, id);
      named.filter(peer -> !peer.equals(node)).ifPresent(peer -> on(event, span, node, peer, now));
    }
  }

  private void on(Event event, Span span, Node node, Node peer, long now) {
    switch (event.name()) {
      case LOST ->
          peer.failures()
              .add(
                  node,
                  new ContactFailure(
                      now, ContactFailure.Cause.UNKNOWN, true, SpanRef.of(span, node.name())));
      case LEFT -> nodes.onLeft(peer, now);
      case DISCOVERED -> {
        if (peer.failures().onReached(node, now)) {
          contacts.onReachedAgain(NodePair.of(node, peer), now);
        }
      }
      default -> {}
    }
  }
}
