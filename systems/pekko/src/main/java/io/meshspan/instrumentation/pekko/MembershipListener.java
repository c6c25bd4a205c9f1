package io.meshspan.instrumentation.pekko;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * Subscribes to cluster events. Events in quick succession, such as after a restart or a partition,
 * form one round, which becomes one span. The first round starts with the system. It also polls the
 * view.
 */
final class MembershipListener extends AbstractActorWithTimers {
  /** The time without events that ends a round. */
  private static final Duration QUIET = Duration.ofMillis(500);

  /** The maximum duration of a round, for clusters that never settle. */
  private static final Duration MAX_DURATION = Duration.ofSeconds(10);

  private final DiscoverySpanRecorder spans;
  private final ViewSpanRecorder views;
  private final AtomicInteger reachablePeers;
  private final PekkoErrorGuard guard;
  private final MembershipView<Member> membership = new MembershipView<>();
  private Instant roundStart = Instant.now(); // null between rounds
  private Instant roundEnd = roundStart;
  private boolean isShuttingDown;

  private enum Tick {
    QUIET,
    MAX_DURATION,
    VIEW
  }

  MembershipListener(
      DiscoverySpanRecorder spans,
      ViewSpanRecorder views,
      AtomicInteger reachablePeers,
      PekkoErrorGuard guard) {
    this.spans = spans;
    this.views = views;
    this.reachablePeers = reachablePeers;
    this.guard = guard;
  }

  @Override
  public void preStart() {
    guard.run(this::subscribe);
  }

  /** Pekko ends the subscription when this actor stops. */
  private void subscribe() {
    cluster()
        .subscribe(
            getSelf(),
            ClusterEvent.initialStateAsEvents(),
            ClusterEvent.MemberEvent.class,
            ClusterEvent.ReachabilityEvent.class,
            ClusterEvent.getClusterShuttingDownInstance().getClass());
    reachablePeers.set(0);
    getTimers().startTimerWithFixedDelay(Tick.VIEW, Tick.VIEW, ViewSpanRecorder.POLL_INTERVAL);
  }

  @Override
  public void postStop() {
    guard.run(this::endRound);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().matchAny(message -> guard.run(() -> onMessage(message))).build();
  }

  private void onMessage(Object message) {
    if (isShuttingDown) {
      return; // Pekko now reports all members as removed, although they keep running
    }
    if (message == Tick.VIEW) {
      views.poll(cluster());
    } else if (message instanceof Tick) {
      endRound();
    } else if (message.equals(ClusterEvent.getClusterShuttingDownInstance())) {
      isShuttingDown = true;
      getTimers().cancel(Tick.VIEW);
      endRound();
    } else if (message instanceof ClusterEvent.MemberUp event) {
      update(event.member(), membership::onUp);
    } else if (message instanceof ClusterEvent.MemberWeaklyUp event) {
      update(event.member(), membership::onUp);
    } else if (message instanceof ClusterEvent.UnreachableMember event) {
      update(event.member(), membership::onUnreachable);
    } else if (message instanceof ClusterEvent.ReachableMember event) {
      update(event.member(), membership::onReachable);
    } else if (message instanceof ClusterEvent.MemberExited event) {
      update(event.member(), membership::onExited);
    } else if (message instanceof ClusterEvent.MemberDowned event) {
      update(event.member(), membership::onDowned);
    } else if (message instanceof ClusterEvent.MemberRemoved event) {
      update(
          event.member(),
          isLeaving(event.previousStatus())
              ? membership::onRemovedAfterLeaving
              : membership::onRemoved);
    }
  }

  private static boolean isLeaving(MemberStatus status) {
    return status.equals(MemberStatus.leaving()) || status.equals(MemberStatus.exiting());
  }

  private void update(Member member, Consumer<Member> change) {
    // This node's own events change nothing, but they end the first round of a single node.
    if (!member.uniqueAddress().equals(cluster().selfUniqueAddress())) {
      change.accept(member);
      reachablePeers.set(membership.reachableCount());
    }
    roundEnd = Instant.now();
    if (roundStart == null) {
      roundStart = roundEnd;
    }
    if (!getTimers().isTimerActive(Tick.MAX_DURATION)) {
      getTimers().startSingleTimer(Tick.MAX_DURATION, Tick.MAX_DURATION, MAX_DURATION);
    }
    getTimers().startSingleTimer(Tick.QUIET, Tick.QUIET, QUIET);
  }

  private void endRound() {
    Instant start = roundStart;
    if (start != null) {
      roundStart = null;
      getTimers().cancel(Tick.QUIET);
      getTimers().cancel(Tick.MAX_DURATION);
      spans.record(membership.takeChanges(), membership.reachableCount(), start, roundEnd);
    }
  }

  private Cluster cluster() {
    return Cluster.get(getContext().getSystem());
  }
}
