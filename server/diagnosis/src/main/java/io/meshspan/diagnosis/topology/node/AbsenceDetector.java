package io.meshspan.diagnosis.topology.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.Collection;
import java.util.Map;

/**
 * Decides whether a node is overdue, unreachable or missing. {@link Lifecycle} turns that into
 * states.
 */
final class AbsenceDetector {
  /** A replica's share of the work varies more than a member's. */
  private static final long MIN_REPLICA_SILENCE = 15 * SECOND;

  /** A rolling update takes a StatefulSet's pod down for up to this long, without a stop span. */
  private static final long POD_RESTART = 2 * MINUTE;

  /**
   * A replica is missing once it should have served this many requests, going by its past share.
   */
  private static final int MIN_MISSED_REQUESTS = 20;

  /** OpenTelemetry's exporters send a batch every five seconds. */
  private static final long BATCH_DELAY = 6 * SECOND;

  private static final long MUTUAL = 15 * SECOND;

  private final Senders senders;
  private long skippedAt = NEVER;

  AbsenceDetector(Senders senders) {
    this.senders = senders;
  }

  /** Records that spans were dropped. Silence is then counted from now. */
  void onSpansSkipped(long now) {
    skippedAt = now;
  }

  private long silence(Node node, long now) {
    return now - Math.max(skippedAt, node.activity().lastSeenAt());
  }

  /** Returns the earliest time at which a node is overdue, unless a peer fails to reach it. */
  static long overdueAt(Node node) {
    NodeActivity activity = node.activity();
    return activity.lastSeenAt()
        + (activity.hasBaseline() ? activity.silenceLimit(true) : BATCH_DELAY);
  }

  boolean isOverdue(Node node, long now) {
    if (node.activity().isInGracePeriod(now)) {
      return false;
    }
    return node.activity().lastSeenAt() + silence(node, now) > overdueAt(node)
        || node.hasFailed(now)
        || (!node.failures().isEmpty() && isDeclaredLost(node, now));
  }

  /** Whether the node has failed, or others have failed to reach it since its last span. */
  boolean isUnreachable(Node node, long now) {
    if (node.hasFailed(now)) {
      return true;
    }
    if (!node.hasTypedSpans()) {
      return silence(node, now) > MIN_REPLICA_SILENCE
          && node.failures().unansweredCall(now).isPresent()
          && wouldHaveServed(node);
    }
    Collection<ContactFailure> failures = failuresOf(node);
    if (failures.isEmpty()) {
      return false;
    }
    if (isDeclaredLost(node, now)) {
      return true;
    }
    if (isStarting(node, now)) {
      return false;
    }
    return node.activity().hasBaseline()
        ? countActivePeers(node, node.activity().silenceLimit(true)).active() > 0
        : failures.stream().anyMatch(each -> now - each.at() > BATCH_DELAY);
  }

  /**
   * Returns the failures to reach a node since its last span. In an idle cluster, two nodes that
   * lose each other each report it once. Such mutual reports are ignored, or the node that reported
   * first would look dead.
   */
  private static Collection<ContactFailure> failuresOf(Node node) {
    return node.failures().sinceSeen().entrySet().stream()
        .filter(
            each -> {
              ContactFailure converse = each.getKey().failures().byCaller().get(node);
              return node.activity().hasBaseline()
                  || converse == null
                  || converse.at() < each.getValue().at() - MUTUAL;
            })
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Returns true if a peer's failure detector has declared the node lost. That needs no baseline,
   * so it also works in an idle cluster.
   */
  private boolean isDeclaredLost(Node node, long now) {
    if (isStarting(node, now) && node.runs().followsUnannouncedStop()) {
      return false; // the peer may have lost the old process
    }
    long wait = Math.min(node.activity().silenceLimit(true), BATCH_DELAY);
    return failuresOf(node).stream()
        .anyMatch(
            each ->
                each.isFromFailureDetector()
                    && now - Math.max(each.at(), skippedAt)
                        > (node.activity().hasBaseline() ? wait : BATCH_DELAY));
  }

  /** Returns true if the node should have sent spans by now, going by its past and by its peers. */
  boolean isMissing(Node node, long now) {
    long limit = node.activity().silenceLimit(false);
    if (!node.activity().hasBaseline() || silence(node, now) <= limit || isStarting(node, now)) {
      return false;
    }
    if (senders.explainsSilenceOf(node, now)) {
      return false;
    }
    boolean hasPeriod = node.activity().hasPeriod();
    if (!node.isNamed() && !node.hasTypedSpans() && !hasPeriod) {
      long least =
          node.isMember() && node.service().isInLargeCluster() ? POD_RESTART : MIN_REPLICA_SILENCE;
      // Replicas that die one after the other are the outage of their service, and no scale-down.
      return silence(node, node.service().requestedAt()) > Math.max(least, limit)
          && wouldHaveServed(node);
    }
    // If the peers are silent too, the cluster is idle or all spans are delayed.
    Peers peers = countActivePeers(node, limit);
    return (peers.active() > 0 || hasPeriod) && 2 * peers.active() >= peers.all();
  }

  private static boolean wouldHaveServed(Node node) {
    return node.share().missedRequests() >= MIN_MISSED_REQUESTS;
  }

  private static boolean isStarting(Node node, long now) {
    long lastSeenAt = node.activity().lastSeenAt();
    return lastSeenAt - node.startedAt() < Lifecycle.STARTUP
        && now - lastSeenAt < Lifecycle.START_OR_STOP;
  }

  private record Peers(int all, int active) {}

  private static Peers countActivePeers(Node node, long limit) {
    long lastSeenAt = node.activity().lastSeenAt();
    int all = 0;
    int active = 0;
    for (Node peer : node.sampleOfPeers()) {
      NodeActivity its = peer.activity();
      if (peer.isUp()
          && its.firstSeenAt() <= lastSeenAt
          && its.lastSeenAt() > lastSeenAt - its.silenceLimit(false)) {
        all++;
        // Two thirds of the limit are enough, because the peer's spans arrive in batches.
        active += its.lastSeenAt() - Math.max(lastSeenAt, its.resumedAt()) > limit * 2 / 3 ? 1 : 0;
      }
    }
    return new Peers(all, active);
  }
}
