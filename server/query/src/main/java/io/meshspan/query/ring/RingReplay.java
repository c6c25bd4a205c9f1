package io.meshspan.query.ring;

import io.meshspan.model.ring.PeerOpinion;
import io.meshspan.model.ring.PeerStatus;
import io.meshspan.model.ring.TableStatus;
import io.meshspan.query.replication.TimeSteps;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Takes the reports of one ring in the order of their times, and compares them once a second. */
final class RingReplay {
  /** Between two statuses of a node. */
  static final long INTERVAL = Duration.ofSeconds(1).toNanos();

  private record Pair(String observer, String peer) {}

  private record Totals(long timeouts, long hints) {
    Totals plus(Totals other) {
      return new Totals(timeouts + other.timeouts, hints + other.hints);
    }
  }

  private record Worst(int extent, RingSnapshot.Moment moment) {}

  private final long start;
  private final TimeSteps steps;
  private final String selected;
  private final Runnable onDropped;
  private final Map<String, NodeReports> nodes = new HashMap<>();
  private final Map<Pair, Totals> totals = new HashMap<>();
  private final Map<RingProblem.Kind, Map<Integer, Worst>> history =
      new EnumMap<>(RingProblem.Kind.class);
  private long lastReport;
  private long nextComparison;
  private boolean isFull;

  RingReplay(TimeRange range, String selected, Runnable onDropped) {
    this.start = range.startEpochNanos();
    this.steps = TimeSteps.of(range);
    this.selected = selected;
    this.onDropped = onDropped;
  }

  void add(String node, RingMember.Report report) {
    if (report.at() >= nextComparison) {
      if (hasReports()) {
        record(new RingProblems(new RingMembers(nodes, lastReport)));
      }
      nextComparison = report.at() + INTERVAL;
    }
    lastReport = report.at();
    if (nodes.size() < RingMembers.MAX_NODES || nodes.containsKey(node)) {
      nodes.computeIfAbsent(node, any -> new NodeReports(report)).add(report);
    }
  }

  void addPeer(String node, NodeReports.Detail<PeerStatus> report) {
    if (!nodes.containsKey(node)) {
      return;
    }
    lastReport = report.at();
    isFull |= !nodes.get(node).addPeer(report);
    PeerStatus status = report.status();
    if (report.at() >= start && (node.equals(selected) || status.peer().equals(selected))) {
      totals.merge(
          new Pair(node, status.peer()),
          new Totals(Math.max(0, status.timeouts()), Math.max(0, status.createdHints())),
          Totals::plus);
    }
  }

  void addTable(String node, NodeReports.Detail<TableStatus> report) {
    if (nodes.containsKey(node)) {
      lastReport = report.at();
      isFull |= !nodes.get(node).addTable(report);
    }
  }

  /** Returns the nodes that only their peers name. */
  Set<String> unplacedNodes() {
    return new RingMembers(nodes, lastReport)
        .nodes().keySet().stream().filter(id -> !nodes.containsKey(id)).collect(Collectors.toSet());
  }

  /** Adds a status from before the replay, in any order. */
  void addEarlier(String node, RingMember.Report report) {
    nodes.merge(
        node,
        new NodeReports(report),
        (known, other) -> known.last().at() > report.at() ? known : other);
  }

  boolean hasReports() {
    return !nodes.isEmpty() && lastReport >= start;
  }

  private void record(RingProblems problems) {
    int step = steps.indexOf(lastReport);
    for (RingProblem.Kind kind : problems.kinds()) {
      Map<Integer, Worst> byStep = history.computeIfAbsent(kind, any -> new TreeMap<>());
      int extent = problems.extentOf(kind);
      if (!byStep.containsKey(step) || byStep.get(step).extent() < extent) {
        byStep.put(
            step,
            new Worst(
                extent,
                new RingSnapshot.Moment(
                    step, lastReport, kind, problems.of(kind).get(0).sentence())));
      }
    }
  }

  RingSnapshot finish(MeshId mesh) {
    RingMembers members = new RingMembers(nodes, lastReport);
    if (isFull || members.nodes().size() >= RingMembers.MAX_NODES) {
      onDropped.run();
    }
    RingProblems found = new RingProblems(members);
    record(found);
    List<RingProblem> problems =
        found.kinds().stream().flatMap(kind -> found.of(kind).stream()).toList();
    List<RingSnapshot.Relation> relations = new ArrayList<>();
    for (String other : members.nodes().keySet()) {
      relation(members, other, selected).ifPresent(relations::add);
      relation(members, selected, other).ifPresent(relations::add);
    }
    return new RingSnapshot(
        mesh,
        lastReport,
        new RingSentences(members).summary(problems),
        List.copyOf(members.nodes().values()),
        problems,
        history.values().stream()
            .flatMap(byStep -> byStep.values().stream())
            .map(Worst::moment)
            .toList(),
        relations);
  }

  private Optional<RingSnapshot.Relation> relation(
      RingMembers members, String observer, String peer) {
    NodeReports node = members.observers().get(observer);
    if (node == null || selected.isEmpty()) {
      return Optional.empty();
    }
    PeerOpinion opinion = node.status().opinionOf(peer);
    Optional<PeerStatus> status =
        Optional.ofNullable(node.peers().get(peer)).map(NodeReports.Detail::status);
    Totals sum = totals.getOrDefault(new Pair(observer, peer), new Totals(0, 0));
    String id = node.isSlow(peer) ? "slow" : opinion.name().toLowerCase(Locale.ROOT);
    return opinion == PeerOpinion.UP && status.isEmpty() && sum.timeouts() + sum.hints() == 0
        ? Optional.empty()
        : Optional.of(
            new RingSnapshot.Relation(observer, peer, id, status, sum.timeouts(), sum.hints()));
  }
}
