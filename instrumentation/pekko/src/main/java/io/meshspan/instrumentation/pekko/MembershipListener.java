package io.meshspan.instrumentation.pekko;

import io.meshspan.api.Meshspan;
import io.meshspan.api.mesh.MeshAttributes;
import io.meshspan.api.mesh.NodeDiscoverySpan;
import io.opentelemetry.api.common.Attributes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Records cluster membership. Events in quick succession, such as after a restart or a partition,
 * are combined into one span; the first round starts with the system. A restarted node is a new
 * member with the same address: one lost, one discovered.
 */
final class MembershipListener extends AbstractActorWithTimers {
  /** The time without events that ends a round. */
  private static final Duration QUIET = Duration.ofMillis(500);

  /** The maximum duration of a round, for clusters that never settle. */
  private static final Duration MAX_DURATION = Duration.ofSeconds(10);

  private static final String ID_ROLE = "node-id-";

  private final Meshspan meshspan;
  private final String nodeId;
  private final MemberCount members;
  private final Cluster cluster = Cluster.get(getContext().getSystem());
  private final Map<UniqueAddress, String> peerIds = new HashMap<>();
  private Set<UniqueAddress> known = Set.of();
  private MembershipRound<UniqueAddress> round; // null between rounds

  private enum Tick {
    QUIET,
    MAX_DURATION
  }

  MembershipListener(Meshspan meshspan, String nodeId, MemberCount members) {
    this.meshspan = meshspan;
    this.nodeId = nodeId;
    this.members = members;
  }

  @Override
  public void preStart() {
    members.update(0);
    round = new MembershipRound<>(known, Instant.now());
    cluster.subscribe(
        getSelf(),
        ClusterEvent.initialStateAsEvents(),
        ClusterEvent.MemberEvent.class,
        ClusterEvent.ReachabilityEvent.class);
  }

  @Override
  public void postStop() {
    cluster.unsubscribe(getSelf());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(ClusterEvent.MemberUp.class, event -> found(event.member()))
        .match(ClusterEvent.MemberWeaklyUp.class, event -> found(event.member()))
        .match(ClusterEvent.ReachableMember.class, event -> found(event.member()))
        .match(ClusterEvent.UnreachableMember.class, event -> lost(event.member()))
        .match(ClusterEvent.MemberExited.class, event -> lost(event.member()))
        .match(ClusterEvent.MemberRemoved.class, event -> lost(event.member()))
        .match(Tick.class, tick -> endRound())
        .matchAny(event -> {}) // joining and leaving members do not change the membership yet
        .build();
  }

  private void found(Member member) {
    // This node itself is not a discovery, but its event starts the timer of the first round.
    MembershipRound<UniqueAddress> current = currentRound();
    if (!isSelf(member)) {
      current.found(member.uniqueAddress(), Instant.now());
      idOf(member).ifPresent(id -> peerIds.put(member.uniqueAddress(), id));
    }
    updated();
  }

  private void lost(Member member) {
    if (!isSelf(member)) {
      currentRound().lost(member.uniqueAddress(), Instant.now());
      updated();
    }
  }

  /** Only a role tells a configured id. Without one, ids are addresses, like this node's own. */
  private Optional<String> idOf(Member member) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(ID_ROLE))
        .map(role -> role.substring(ID_ROLE.length()))
        .findFirst()
        .or(
            () ->
                Optional.of(member.address().hostPort())
                    .filter(any -> nodeId.equals(cluster.selfAddress().hostPort())));
  }

  private Attributes describe(UniqueAddress node) {
    return NodeAddress.of(node.address()).toBuilder()
        .put(MeshAttributes.MESH_PEER_ID, peerIds.get(node))
        .build();
  }

  private boolean isSelf(Member member) {
    return member.uniqueAddress().equals(cluster.selfUniqueAddress());
  }

  private MembershipRound<UniqueAddress> currentRound() {
    if (round == null) {
      round = new MembershipRound<>(known, Instant.now());
    }
    if (!getTimers().isTimerActive(Tick.MAX_DURATION)) {
      getTimers().startSingleTimer(Tick.MAX_DURATION, Tick.MAX_DURATION, MAX_DURATION);
    }
    return round;
  }

  private void updated() {
    members.update(round.now().size());
    getTimers().startSingleTimer(Tick.QUIET, Tick.QUIET, QUIET);
  }

  private void endRound() {
    getTimers().cancelAll();
    MembershipRound<UniqueAddress> ended = round;
    round = null;
    if (ended == null) {
      return;
    }
    known = ended.now();
    meshspan.mesh().recordNodes(known.size() + 1L); // including this node
    if (ended.discovered().isEmpty() && ended.lost().isEmpty()) {
      return; // lost members have returned
    }
    NodeDiscoverySpan span =
        meshspan.mesh().root().detached().startedAt(ended.start()).nodeDiscovery(nodeId);
    span.nodeId(nodeId).nodesDiscovered(ended.discovered().size()).nodesLost(ended.lost().size());
    ended.discovered().forEach(node -> span.event("mesh.node.discovered", describe(node)));
    ended.lost().forEach(node -> span.event("mesh.node.lost", describe(node)));
    span.closeAt(ended.end());
    peerIds.keySet().retainAll(known);
  }
}
