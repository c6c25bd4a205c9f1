package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.model.CappedMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The failed attempts of other nodes to reach one node. */
public final class ContactFailures {
  private static final int MAX_FAILURES = 64;

  private final Node node;
  private final Map<Node, ContactFailure> byCaller = CappedMap.fifo(MAX_FAILURES);

  ContactFailures(Node node) {
    this.node = node;
  }

  /**
   * Records a failed attempt to reach the node. Keeps each caller's first failure with a known
   * cause since the node's last span.
   */
  public void add(Node caller, ContactFailure failure) {
    if (node.isRetired()) {
      return;
    }
    node.dueAt(NEVER);
    node.becomeMember(true);
    node.addPeer(caller);
    byCaller.merge(caller, failure, this::mostInformative);
  }

  private ContactFailure mostInformative(ContactFailure old, ContactFailure newer) {
    if (old.at() <= node.activity().lastSeenAt()) {
      return newer;
    }
    ContactFailure kept =
        old.cause() == ContactFailure.Cause.UNKNOWN && !old.isFromFailureDetector() ? newer : old;
    ContactFailure.Cause cause =
        old.cause() == ContactFailure.Cause.UNKNOWN ? newer.cause() : old.cause();
    return new ContactFailure(
        kept.at(),
        cause,
        old.isFromFailureDetector() || newer.isFromFailureDetector(),
        kept.span());
  }

  /**
   * Records that a peer's failure detector sees the node. Returns true if that peer had failed to
   * reach it.
   */
  public boolean onReached(Node caller, long now) {
    boolean wasMissed = byCaller.remove(caller) != null;
    if (wasMissed && node.state().isMissing() && !node.activity().hasBaseline()) {
      node.activity().onSignOfLife(now);
    }
    return wasMissed;
  }

  /** Removes a failure once both nodes have sent spans a minute after it. */
  void dropOld() {
    byCaller
        .entrySet()
        .removeIf(
            each ->
                node.activity().lastSeenAt() > each.getValue().at() + MINUTE
                    && (each.getKey().isRetired()
                        || each.getKey().activity().lastSeenAt() > each.getValue().at() + MINUTE));
  }

  /** The latest failed attempts to reach the node, by caller. */
  public Map<Node, ContactFailure> byCaller() {
    return byCaller;
  }

  public Map<Node, ContactFailure> sinceSeen() {
    if (byCaller.isEmpty()) {
      return Map.of();
    }
    Map<Node, ContactFailure> since = new LinkedHashMap<>(byCaller);
    since.values().removeIf(each -> each.at() <= node.activity().lastSeenAt());
    return since;
  }

  /**
   * Returns a failed call from a client of the node's service, if such calls have failed since the
   * node's last span.
   */
  public Optional<SpanRef> unansweredCall(long now) {
    return node.service().callers().stream()
        .flatMap(caller -> caller.unanswered().after(node.activity().lastSeenAt(), now).stream())
        .findFirst();
  }

  public boolean isEmpty() {
    return byCaller.isEmpty();
  }

  void clear() {
    byCaller.clear();
  }
}
