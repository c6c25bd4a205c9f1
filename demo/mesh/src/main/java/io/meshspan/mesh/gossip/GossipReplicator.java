package io.meshspan.mesh.gossip;

import io.meshspan.mesh.link.LinkQuality;
import io.meshspan.mesh.topology.MeshLink;
import io.meshspan.mesh.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/** The root actor: writes this node's part of the shared state, and holds the state of all. */
final class GossipReplicator {
  private volatile Map<MeshLink, LinkQuality> links = Map.of();
  private volatile Set<NodeId> present = Set.of();
  private volatile List<VoteIntention> intentions = List.of();

  sealed interface Command {}

  record PublishLinks(Map<String, String> entries) implements Command {}

  record PublishVote(VoteIntention intention) implements Command {}

  record WithdrawVote(String key) implements Command {}

  record Announce(NodeId self) implements Command {}

  private record Removed(Member member) implements Command {}

  Behavior<Command> behavior() {
    return Behaviors.setup(
        context -> {
          var linkMap =
              context.spawn(
                  ReplicatedObject.named(
                      "links", LWWMap.<String, String>empty(), map -> setLinks(map.getEntries())),
                  "links");
          var voteMap =
              context.spawn(
                  ReplicatedObject.named(
                      "votes", LWWMap.<String, String>empty(), map -> setVotes(map.getEntries())),
                  "votes");
          var presence =
              context.spawn(
                  ReplicatedObject.named(
                      "presence", ORSet.<String>empty(), set -> setPresent(set.getElements())),
                  "presence");
          Cluster.get(context.getSystem())
              .subscriptions()
              .tell(
                  Subscribe.create(
                      context.messageAdapter(
                          ClusterEvent.MemberRemoved.class, event -> new Removed(event.member())),
                      ClusterEvent.MemberRemoved.class));
          return Behaviors.receiveMessage(
              command -> {
                if (command instanceof PublishLinks publish) {
                  linkMap.tell(put(publish.entries()));
                } else if (command instanceof PublishVote publish) {
                  VoteIntention vote = publish.intention();
                  voteMap.tell(put(Map.of(vote.key(), vote.value())));
                } else if (command instanceof WithdrawVote withdraw) {
                  String key = withdraw.key();
                  voteMap.tell(
                      new ReplicatedObject.Change<>(
                          (map, self) -> map.contains(key) ? map.remove(self, key) : map));
                } else if (command instanceof Announce announce) {
                  presence.tell(
                      new ReplicatedObject.Change<>(
                          (set, self) -> add(announce.self(), set, self)));
                } else if (command instanceof Removed removed) {
                  presence.tell(
                      new ReplicatedObject.Change<>(
                          (set, self) -> remove(removed.member().uniqueAddress(), set, self)));
                }
                return Behaviors.same();
              });
        });
  }

  private static ReplicatedObject.Change<LWWMap<String, String>> put(Map<String, String> entries) {
    return new ReplicatedObject.Change<>(
        (map, self) -> {
          LWWMap<String, String> next = map;
          for (Map.Entry<String, String> entry : entries.entrySet()) {
            if (!next.get(entry.getKey()).contains(entry.getValue())) {
              next = next.put(self, entry.getKey(), entry.getValue());
            }
          }
          return next;
        });
  }

  /**
   * Ends an element of the presence set, such as {@code node-2#1234}. It differs for each
   * incarnation of a node, so removing an old one cannot remove its successor.
   */
  private static String suffixOf(UniqueAddress incarnation) {
    return "#" + incarnation.longUid();
  }

  private static ORSet<String> add(NodeId node, ORSet<String> set, SelfUniqueAddress self) {
    String element = node + suffixOf(self.uniqueAddress());
    return set.contains(element) ? set : set.add(self, element);
  }

  private static ORSet<String> remove(
      UniqueAddress incarnation, ORSet<String> set, SelfUniqueAddress self) {
    ORSet<String> next = set;
    for (String element : set.getElements()) {
      if (element.endsWith(suffixOf(incarnation))) {
        next = next.remove(self, element);
      }
    }
    return next;
  }

  private void setLinks(Map<String, String> entries) {
    links =
        LinkReport.combine(
            entries.entrySet().stream()
                .flatMap(entry -> LinkReport.parse(entry.getKey(), entry.getValue()).stream())
                .toList());
  }

  private void setVotes(Map<String, String> entries) {
    intentions =
        entries.entrySet().stream()
            .flatMap(entry -> VoteIntention.parse(entry.getKey(), entry.getValue()).stream())
            .toList();
  }

  private void setPresent(Set<String> elements) {
    Set<NodeId> nodes = new TreeSet<>();
    for (String element : elements) {
      try {
        nodes.add(NodeId.parse(element.replaceFirst("#.*", "")));
      } catch (IllegalArgumentException e) {
        // other nodes write to the set too, and are not trusted
      }
    }
    present = Set.copyOf(nodes);
  }

  Map<MeshLink, LinkQuality> links() {
    return links;
  }

  Set<NodeId> present() {
    return present;
  }

  List<VoteIntention> intentions() {
    return intentions;
  }
}
