package io.meshspan.mesh.gossip;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.meshspan.api.Meshspan;
import io.meshspan.api.dao.VoteChoice;
import io.meshspan.instrumentation.pekko.PekkoTracingSetup;
import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeAddresses;
import io.meshspan.mesh.topology.NodeId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * A node's membership in the mesh, and the state that it shares with the others: presence, link
 * quality and intended votes.
 *
 * <pre>{@code
 * try (Gossip gossip = Gossip.join(self, nodes, addresses, meshspan)) {
 *   gossip.publish(links.qualities());
 *   gossip.links();                        // of all nodes
 *   gossip.reachable();
 *   gossip.announce();
 *   gossip.present();                      // nodes that take part
 * }
 * }</pre>
 *
 * <p>Thread-safe. Only {@link #close()} blocks.
 */
public final class Gossip implements AutoCloseable {
  private static final String SYSTEM = "meshspan";

  /** How long the first node looks for an existing mesh before it forms one. */
  private static final Duration FORM_AFTER = Duration.ofSeconds(2);

  /**
   * The same for a node that was a member before: its mesh probably still exists, and on a busy
   * machine a shorter time could form a second one.
   */
  private static final Duration FORM_AGAIN_AFTER = Duration.ofSeconds(8);

  /** How often the other nodes look for a mesh to join. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);
  private static final Set<MemberStatus> PRESENT =
      Set.of(MemberStatus.up(), MemberStatus.weaklyUp(), MemberStatus.joining());

  private final NodeId self;
  private final NodeAddresses addresses;
  private final List<NodeId> nodes;
  private final PekkoTracingSetup tracing;
  private final GossipReplicator replicator = new GossipReplicator();
  // What this node published, by topic. A new incarnation starts without state and publishes it
  // again.
  private final Map<String, GossipReplicator.Command> published = new ConcurrentSkipListMap<>();
  private final CompletableFuture<Void> joined = new CompletableFuture<>();
  private Set<NodeId> partitionedFrom = Set.of(); // guarded by this
  private volatile ActorSystem<GossipReplicator.Command> system;

  private Gossip(
      NodeId self,
      List<NodeId> nodes,
      NodeAddresses addresses,
      Duration formAfter,
      Meshspan meshspan) {
    this.self = self;
    this.nodes = List.copyOf(nodes);
    this.addresses = addresses;
    this.tracing = PekkoTracingSetup.of(meshspan, self.toString());
    this.system = newSystem(formAfter);
    var unused = up();
  }

  /** Starts to join. The first node forms the mesh if it finds none. */
  public static Gossip join(
      NodeId self, List<NodeId> nodes, NodeAddresses addresses, Meshspan meshspan) {
    return new Gossip(self, nodes, addresses, FORM_AFTER, meshspan);
  }

  /** As {@link #join}, for a node that was a member before its process ended. */
  public static Gossip joinAgain(
      NodeId self, List<NodeId> nodes, NodeAddresses addresses, Meshspan meshspan) {
    return new Gossip(self, nodes, addresses, FORM_AGAIN_AFTER, meshspan);
  }

  private Config config(Duration formAfter) {
    Map<String, Object> settings =
        Map.of(
            "pekko.remote.artery.canonical.hostname",
            addresses.hostOf(self),
            "pekko.remote.artery.canonical.port",
            addresses.portOf(self),
            "pekko.remote.artery.bind.hostname",
            addresses.listenOn(),
            "pekko.cluster.roles",
            List.of("node-id-" + self),
            "pekko.cluster.seed-nodes",
            nodes.stream()
                .map(node -> "pekko://" + SYSTEM + "@" + addresses.addressOf(node))
                .toList(),
            "pekko.cluster.seed-node-timeout",
            self.equals(nodes.get(0)) ? formAfter : RETRY_AFTER);
    return ConfigFactory.parseMap(settings)
        .withFallback(ConfigFactory.parseResources("mesh-gossip.conf"))
        .withFallback(ConfigFactory.load());
  }

  private ActorSystem<GossipReplicator.Command> newSystem(Duration formAfter) {
    return ActorSystem.create(
        replicator.behavior(),
        SYSTEM,
        ActorSystemSetup.create(BootstrapSetup.create(config(formAfter)), tracing));
  }

  private void publish(String topic, GossipReplicator.Command command) {
    published.put(topic, command);
    system.tell(command);
  }

  /** Publishes the quality of this node's links. */
  public void publish(Map<NodeId, LinkQuality> links) {
    Map<String, String> entries =
        links.entrySet().stream()
            .map(link -> new LinkReport(self, link.getKey(), link.getValue()))
            .collect(Collectors.toMap(LinkReport::key, LinkReport::value));
    publish("links", new GossipReplicator.PublishLinks(entries));
  }

  /** The quality of all links that any node has measured. */
  public Map<MeshLink, LinkQuality> links() {
    return replicator.links();
  }

  /** Announces that this node takes part, now and after it has joined again. */
  public void announce() {
    publish("presence", new GossipReplicator.Announce(self));
  }

  /** The members that have announced themselves. */
  public Set<NodeId> present() {
    return replicator.present();
  }

  /** Publishes how this node will vote. */
  public void announceVote(BigInteger proposal, VoteChoice choice, double weight) {
    VoteIntention intention = new VoteIntention(proposal.toString(), self, choice, weight);
    publish(intention.key(), new GossipReplicator.PublishVote(intention));
  }

  /** Removes this node's intention, once the proposal is decided. */
  public void withdrawVote(BigInteger proposal) {
    String key = VoteIntention.keyOf(proposal.toString(), self);
    published.remove(key);
    system.tell(new GossipReplicator.WithdrawVote(key));
  }

  /** The intended votes of all members on undecided proposals. */
  public List<VoteIntention> intentions() {
    return replicator.intentions();
  }

  /** The members that respond, including this node; none before it joins, or once excluded. */
  public Set<NodeId> reachable() {
    if (isExcluded()) {
      return Set.of();
    }
    ClusterEvent.CurrentClusterState state = Cluster.get(system).state();
    Set<NodeId> unreachable = new TreeSet<>();
    state.getUnreachable().forEach(member -> unreachable.add(nodeOf(member)));
    Set<NodeId> reachable = new TreeSet<>();
    for (Member member : state.getMembers()) {
      if (PRESENT.contains(member.status()) && !unreachable.contains(nodeOf(member))) {
        reachable.add(nodeOf(member));
      }
    }
    return reachable;
  }

  private NodeId nodeOf(Member member) {
    int port = (Integer) member.address().port().get();
    return nodes.stream().filter(node -> addresses.portOf(node) == port).findFirst().orElse(self);
  }

  /**
   * Completes when this node first becomes a member, even if it was excluded before that and had to
   * join again.
   */
  public CompletableFuture<Void> joined() {
    return joined.copy();
  }

  private CompletableFuture<Void> up() {
    CompletableFuture<Void> up = new CompletableFuture<>();
    org.apache.pekko.cluster.Cluster.get(system.classicSystem())
        .registerOnMemberUp(() -> up.complete(null));
    var unused = up.thenRun(() -> joined.complete(null));
    return up;
  }

  /** Whether the others have removed this node as dead, so that it has to join again. */
  public boolean isExcluded() {
    return system.whenTerminated().isCompleted() || Cluster.get(system).isTerminated();
  }

  /**
   * Joins again as a new incarnation, if this node is excluded.
   *
   * @return completes when it is a member
   */
  public synchronized CompletableFuture<Void> rejoin() {
    if (isExcluded()) {
      end();
      system = newSystem(FORM_AGAIN_AFTER);
      partitionedFrom.forEach(node -> setPartition(node, true));
      published.values().forEach(system::tell);
    }
    return up();
  }

  /**
   * Fault injection: drops all traffic with the given nodes, and with no others, in both
   * directions.
   */
  public synchronized void partitionFrom(Set<NodeId> others) {
    for (NodeId node : nodes) {
      if (others.contains(node) != partitionedFrom.contains(node)) {
        setPartition(node, others.contains(node));
      }
    }
    partitionedFrom = Set.copyOf(others);
  }

  private void setPartition(NodeId node, boolean isCut) {
    GossipPartition.set(actors(), addresses.hostOf(node), addresses.portOf(node), isCut);
  }

  /** The current actor system; {@link #rejoin} replaces it. */
  org.apache.pekko.actor.ActorSystem actors() {
    return system.classicSystem();
  }

  @Override
  public synchronized void close() {
    end();
  }

  private void end() {
    system.terminate();
    system
        .getWhenTerminated()
        .toCompletableFuture()
        .copy()
        .completeOnTimeout(null, LEAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
