package io.meshspan.diagnosis.node;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.Collection;
import java.util.Map;

/** The signs that a node is gone. {@link Lifecycle} turns them into states. */
final class AbsenceSigns {
  /** A replica's share of the work varies more than a member's. */
  private static final long MIN_REPLICA_SILENCE = 15 * SECOND;

  /** A rolling update takes a pod of a StatefulSet away for this long, and does not announce it. */
  private static final long POD_RESTART = 2 * MINUTE;

  /** A replica is missed once its share of the service's requests would have been this many. */
  private static final int MIN_MISSED_REQUESTS = 20;

  /** OpenTelemetry's exporters send a batch every five seconds. */
  private static final long BATCH_DELAY = 6 * SECOND;

  private static final long MUTUAL = 15 * SECOND;

  private long skippedAt = NEVER;

  /** Spans were not observed, so that a silence until now proves nothing. */
  void onSpansSkipped(long now) {
    skippedAt = now;
  }

  private long silence(Node node, long now) {
    return now - Math.max(skippedAt, node.activity().lastSeenAt());
  }

  /** When a node that nobody has failed to reach is overdue at the earliest. */
  static long overdueAt(Node node) {
    Activity activity = node.activity();
    return activity.lastSeenAt()
        + (activity.hasBaseline() ? activity.silenceLimit(true) : BATCH_DELAY);
  }

  boolean isOverdue(Node node, long now) {
    if (node.activity().isAwaited(now)) {
      return false;
    }
    return node.activity().lastSeenAt() + silence(node, now) > overdueAt(node)
        || (!node.failures().isEmpty() && isDeclaredLost(node, now));
  }

  /** Whether others have tried to reach the node since its last span, and failed. */
  boolean isUnreachable(Node node, long now) {
    if (!node.speaksProtocol()) {
      return silence(node, now) > MIN_REPLICA_SILENCE
          && node.unansweredCall(now).isPresent()
          && wouldHaveServed(node);
    }
    Collection<Failure> failures = failuresOf(node);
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
        ? countPeersGoingOn(node, node.activity().silenceLimit(true)).goingOn() > 0
        : failures.stream().anyMatch(each -> now - each.at() > BATCH_DELAY);
  }

  /** In an idle cluster, nodes that lose each other say so once, and one of them says it last. */
  private static Collection<Failure> failuresOf(Node node) {
    return node.failuresSinceSeen().entrySet().stream()
        .filter(
            each -> {
              Failure converse = each.getKey().failures().get(node);
              return node.activity().hasBaseline()
                  || converse == null
                  || converse.at() < each.getValue().at() - MUTUAL;
            })
        .map(Map.Entry::getValue)
        .toList();
  }

  /** A failure detector has waited already, so this needs no baseline: the cluster may be idle. */
  private boolean isDeclaredLost(Node node, long now) {
    long wait = Math.min(node.activity().silenceLimit(true), BATCH_DELAY);
    return failuresOf(node).stream()
        .anyMatch(
            each ->
                each.isVerdict()
                    && now - Math.max(each.at(), skippedAt)
                        > (node.activity().hasBaseline() ? wait : BATCH_DELAY));
  }

  /** Whether the node would have sent spans by now, to judge by its past and by its peers. */
  boolean isMissed(Node node, long now) {
    long limit = node.activity().silenceLimit(false);
    if (!node.activity().hasBaseline() || silence(node, now) <= limit || isStarting(node, now)) {
      return false;
    }
    if (!node.isNamed() && !node.speaksProtocol()) {
      long least =
          node.isMember() && node.service().isInLargeCluster() ? POD_RESTART : MIN_REPLICA_SILENCE;
      return silence(node, now) > least && wouldHaveServed(node);
    }
    // If the peers were silent too, there is no work, or the spans are held up on their way.
    Peers peers = countPeersGoingOn(node, limit);
    return peers.goingOn() > 0 && 2 * peers.goingOn() >= peers.all();
  }

  private static boolean wouldHaveServed(Node node) {
    return node.share().missedRequests() >= MIN_MISSED_REQUESTS;
  }

  private static boolean isStarting(Node node, long now) {
    long lastSeenAt = node.activity().lastSeenAt();
    return lastSeenAt - node.startedAt() < Lifecycle.SETTLING
        && now - lastSeenAt < Lifecycle.START_OR_STOP;
  }

  private record Peers(int all, int goingOn) {}

  private static Peers countPeersGoingOn(Node node, long limit) {
    long lastSeenAt = node.activity().lastSeenAt();
    int all = 0;
    int goingOn = 0;
    for (Node peer : node.somePeers()) {
      Activity its = peer.activity();
      if (peer.isUp()
          && its.firstSeenAt() <= lastSeenAt
          && its.lastSeenAt() > lastSeenAt - its.silenceLimit(false)) {
        all++;
        // Most of the time, since the peer's spans arrive in batches.
        goingOn += its.lastSeenAt() - Math.max(lastSeenAt, its.resumedAt()) > limit * 2 / 3 ? 1 : 0;
      }
    }
    return new Peers(all, goingOn);
  }
}
