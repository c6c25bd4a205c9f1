package io.meshspan.diagnosis.detect.links;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.Connectivity;
import io.meshspan.diagnosis.topology.node.ContactFailure;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodeActivity;
import io.meshspan.diagnosis.topology.node.NodePair;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds network partitions: two groups of running members that have failed to reach each other and
 * have no contact. Members that only stop exchanging messages, like followers after an election,
 * are healthy.
 */
public final class PartitionRule implements Rule {
  private static final String KIND = KindNames.PARTITION;

  /** How long to wait without contact, to rule out a frozen node. */
  private static final long CONFIRMATION = 3 * SECOND;

  /** Failures of one partition are reported within this time of each other. */
  private static final long RECENT = 20 * SECOND;

  /** A node that has just started may need this long to reach its peers. */
  private static final long FORMING = MINUTE;

  private static final int MIN_CONTACTS = 50;

  private final Nodes nodes;
  private final LastContacts contacts;
  private final Connectivity connectivity;
  private final Reporter reporter;
  private final List<Split> splits = new ArrayList<>();

  /** When each member last asked all others for votes, and got no answer. */
  private final Map<Node, Long> unansweredAt = new HashMap<>();

  /**
   * A partition between the smaller {@code group} and the {@code others}.
   *
   * @param beganAt in the backend's time
   */
  private record Split(
      Set<Node> group,
      Set<Node> others,
      FindingKey findingKey,
      long beganAt,
      long since,
      List<SpanRef> evidence)
      implements Connectivity.Sides {
    boolean separates(NodePair pair) {
      return pair.isBetween(group, others);
    }
  }

  public PartitionRule(Nodes nodes, LastContacts contacts, Reporter reporter) {
    this.nodes = nodes;
    this.contacts = contacts;
    this.connectivity = reporter.topology().connectivity();
    this.reporter = reporter;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        SpanNames.RAFT_PRE_VOTE,
        (span, node, now) -> {
          if (Attributes.text(span, AttributeNames.RAFT_PRE_VOTE_OUTCOME)
                  .equals(EnumValues.RAFT_PRE_VOTE_OUTCOME_UNANSWERED)
              && !(Attributes.number(span, AttributeNames.RAFT_VOTES_RECEIVED) > 1)) {
            unansweredAt.put(node, now);
          }
        });
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    unansweredAt.values().removeIf(at -> now - at > RECENT);
    reporter.verify(KIND, open -> isTracked(open) ? Health.UNKNOWN : resume(open, now), now);
    Map<NodePair, ContactFailure> failures = failingPairs(now);
    Set<Node> done = new HashSet<>();
    for (NodePair pair : failures.keySet()) {
      if (!done.contains(pair.low())) {
        Set<Node> members = pair.low().peersAndSelf();
        done.addAll(members);
        Map<NodePair, ContactFailure> own = new LinkedHashMap<>(failures);
        own.keySet().removeIf(each -> !members.contains(each.low()));
        if (own.size() > 1 || !unansweredAt.isEmpty()) {
          findSplits(members, own, now);
        }
      }
    }
    splits.removeIf(split -> !persists(split, now));
    connectivity.setPartitions(splits);
  }

  private boolean isTracked(FindingReport open) {
    return open.cites(SpanNames.RUNTIME_TCP_STALL)
        || splits.stream().anyMatch(split -> split.findingKey().equals(open.findingKey()));
  }

  /** Pairs of running members that have had no contact since one failed to reach the other. */
  private Map<NodePair, ContactFailure> failingPairs(long now) {
    Map<NodePair, ContactFailure> failing = new LinkedHashMap<>();
    for (Node node : nodes.withAnomalies()) {
      if (!node.failures().isEmpty()) {

        node.failures()
            .byCaller()
            .forEach(
                (caller, failure) -> {
                  NodePair pair = NodePair.of(node, caller);
                  if (now - failure.at() <= RECENT
                      && pair.nodes().stream().allMatch(end -> wasRunning(end, failure.at()))
                      && contacts.lastAt(pair) < failure.at() - SECOND / 2
                      && splits.stream().noneMatch(split -> split.separates(pair))
                      && !isRejoining(pair, now)) {
                    failing.merge(
                        pair, failure, (one, other) -> one.at() <= other.at() ? one : other);
                  }
                });
      }
    }
    return failing;
  }

  /**
   * Whether one of two nodes has just restarted, and has had contact with no peer since. A process
   * sends spans before it listens, on a busy host for tens of seconds.
   */
  boolean isRejoining(NodePair pair, long now) {
    return pair.nodes().stream()
        .filter(node -> now - node.startedAt() <= FORMING)
        .filter(node -> node.startedAt() - node.activity().firstSeenAt() > RECENT)
        .anyMatch(
            node ->
                contacts
                    .between(Set.of(node), node.peersAndSelf())
                    .noneMatch(last -> last.at >= node.startedAt()));
  }

  /** A node that has started or was absent has to connect first. */
  private static boolean wasRunning(Node node, long at) {
    long resumedAt = node.activity().hasBaseline() ? node.activity().resumedAt() : NEVER;
    return node.isUp()
        && node.isMember()
        && at > node.startedAt() + 2 * CONFIRMATION
        && at > Math.max(resumedAt, node.missingAt()) + SECOND;
  }

  private void findSplits(Set<Node> members, Map<NodePair, ContactFailure> failures, long now) {
    // Clients may still reach both sides of a partition between servers.
    boolean isOfServers =
        failures.keySet().stream()
            .allMatch(it -> it.low().reportsStatus() && it.high().reportsStatus());
    List<Node> running =
        members.stream()
            .filter(node -> node.reportsStatus() || !isOfServers)
            .filter(
                node ->
                    node.isUp() && splits.stream().noneMatch(each -> each.group().contains(node)))
            .toList();
    List<Set<Node>> sides =
        connectivity
            .reportedBy(failures.keySet().iterator().next().low())
            .map(ring -> ring.sides(running, now))
            .orElseGet(() -> PartitionSides.of(running, failures.keySet(), contacts));
    for (Set<Node> group : sides.subList(0, Math.max(0, sides.size() - 1))) {
      Set<Node> others = new HashSet<>(running);
      others.removeAll(group);
      asSplit(group, others, failures, now).ifPresent(splits::add);
    }
  }

  private Optional<Split> asSplit(
      Set<Node> group, Set<Node> others, Map<NodePair, ContactFailure> failures, long now) {
    Split sides = new Split(group, others, findingKey(group), NEVER, NEVER, List.of());
    List<NodePair> failing = failures.keySet().stream().filter(sides::separates).toList();
    // A single failing link is a cut, not a partition.
    boolean isAlone = others.size() > 1 && unansweredAt.keySet().containsAll(group);
    if (failing.size() < (isAlone ? 1 : 2)) {
      return Optional.empty();
    }
    long failedAt = failing.stream().mapToLong(pair -> failures.get(pair).at()).min().orElseThrow();
    Optional<LastContacts.Last> last = lastContact(sides);
    long beganAt = Math.max(last.map(each -> each.at).orElse(NEVER), failedAt - CONFIRMATION);
    boolean isConfirmed =
        now - beganAt > CONFIRMATION
            && now - failedAt > SECOND
            && failing.stream()
                .flatMap(pair -> pair.nodes().stream())
                .allMatch(node -> hasSentSince(node, beganAt, failedAt));
    if (!isConfirmed || !wereConnected(sides, failedAt)) {
      return Optional.empty();
    }
    List<SpanRef> evidence =
        new ArrayList<>(failing.stream().map(pair -> failures.get(pair).span()).limit(4).toList());
    last.map(each -> each.child).ifPresent(child -> evidence.add(child.ref()));
    long since = others.iterator().next().activity().spanTime(beganAt);
    return Optional.of(new Split(group, others, sides.findingKey(), beganAt, since, evidence));
  }

  /** Members that start together fail to reach each other for a while. */
  private boolean wereConnected(Split split, long failedAt) {
    return split.group().stream()
            .allMatch(node -> failedAt - node.activity().firstSeenAt() > FORMING)
        || contacts.between(split.group(), split.others()).mapToLong(each -> each.count).sum()
            >= MIN_CONTACTS;
  }

  /**
   * Returns true if the node has sent spans since the failure. In an idle cluster, its failure
   * report is its only span.
   */
  private static boolean hasSentSince(Node node, long beganAt, long failedAt) {
    NodeActivity activity = node.activity();
    return activity.lastSeenAt()
        > (activity.hasBaseline() ? Math.max(failedAt, beganAt + CONFIRMATION / 2) : beganAt);
  }

  private static FindingKey findingKey(Set<Node> group) {
    return new FindingKey(
        group.iterator().next().mesh(),
        KIND,
        group.stream().sorted(Comparator.comparing(Node::name)).map(Node::subject).toList());
  }

  private Optional<LastContacts.Last> lastContact(Split split) {
    return contacts
        .between(split.group(), split.others())
        .max(Comparator.comparingLong(each -> each.at));
  }

  /** When two sides last had contact. A ring's statuses show it for all links. */
  long reachedAt(Set<Node> one, Set<Node> other, long now) {
    List<Node> both = Stream.concat(one.stream(), other.stream()).toList();
    boolean areLinked =
        connectivity
            .reportedBy(both.get(0))
            .filter(any -> both.stream().allMatch(node -> now - node.steadyAt() > RECENT))
            .filter(ring -> ring.sides(both, now).equals(List.of(Set.copyOf(both))))
            .isPresent();
    return areLinked
        ? now
        : contacts.between(one, other).mapToLong(each -> each.at).max().orElse(NEVER);
  }

  private boolean persists(Split split, long now) {
    Node observer = split.others().iterator().next();
    if (reachedAt(split.group(), split.others(), now) > split.beganAt() + CONFIRMATION) {
      reporter.answer(
          split.findingKey(), Health.recovered(now, observer.activity().spanTime(now)), now);
      return false;
    } else if (hasLeft(split.group()) || hasLeft(split.others())) {
      return false; // it is resumed when they are back
    }
    Sentence sentence = split.group().size() == 1 ? Sentence.PARTITION_OF_ONE : Sentence.PARTITION;
    reporter.report(
        new Detection(
            split.findingKey(),
            Confidence.VERY_LIKELY,
            split.since(),
            observer.activity().spanTime(now),
            sentence.with(split.group(), split.others()),
            split.evidence(),
            split.others().stream().map(each -> Criterion.of(each.name(), "contact")).toList()),
        now);
    return true;
  }

  private static boolean hasLeft(Set<Node> side) {
    return side.stream().allMatch(node -> node.isRetired() || node.state() == NodeState.LEFT);
  }

  /**
   * Tracks an open partition again, once the nodes of its smaller side have been up for a while.
   */
  private Health resume(FindingReport open, long now) {
    Set<Node> group = upAmong(open, open.findingKey().nodes());
    if (group.size() == open.subjects().size()
        && group.stream().allMatch(node -> node.isPastStartup(now))) {
      Node first = group.iterator().next();
      Set<Node> others =
          upAmong(
              open,
              open.criteria().isEmpty()
                  ? first.sampleOfPeers().stream().map(Node::name)
                  : open.criteria().stream().map(Criterion::node));
      others.removeAll(group);
      long beganAt = now - (first.activity().spanTime(now) - open.since());
      if (!others.isEmpty()) {
        splits.add(
            new Split(group, others, open.findingKey(), beganAt, open.since(), open.evidence()));
      }
    }
    return nodes.healthOf(open, any -> Health.UNKNOWN, now);
  }

  private Set<Node> upAmong(FindingReport open, Stream<String> names) {
    return names
        .flatMap(name -> nodes.named(open.mesh(), name).stream())
        .filter(Node::isUp)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
