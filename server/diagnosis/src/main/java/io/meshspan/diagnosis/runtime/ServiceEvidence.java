package io.meshspan.diagnosis.runtime;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.model.runtime.Launch;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The nodes that run one program in one mesh, and when they started and stopped. */
final class ServiceEvidence {

  /** A start keeps the peers busy for longer. */
  private static final long JOINING = MINUTE;

  private static final int MAX_TIMES = 256;
  private static final int MAX_COMPARED = 32;

  private final MeshId mesh;
  private final String name;
  private final Set<NodeEvidence> nodes = new LinkedHashSet<>();
  private final NavigableSet<Long> starts = new TreeSet<>();
  private final NavigableSet<Long> stops = new TreeSet<>();
  private final Map<FindingKey, String> leadingClues = new HashMap<>();

  private boolean hasNodeAway;

  ServiceEvidence(MeshId mesh, String name) {
    this.mesh = mesh;
    this.name = name;
  }

  /** The clues of all nodes, the heaviest first. */
  List<Clue> clues(Reporter reporter, long now) {
    leadingClues.keySet().removeIf(key -> !reporter.isOpen(key));
    hasNodeAway = nodes.stream().anyMatch(NodeEvidence::isAway);
    return nodes.stream()
        .flatMap(each -> each.clues(reporter, now).stream())
        .sorted(Clue.HEAVIEST_FIRST)
        .toList();
  }

  void onStart(long at) {
    add(starts, at);
  }

  void onStop(long at) {
    add(stops, at);
  }

  private static void add(NavigableSet<Long> times, long at) {
    times.add(at);
    if (times.size() > MAX_TIMES) {
      times.pollFirst();
    }
  }

  boolean isAtStart(long at) {
    return !starts.subSet(at - JOINING, at + 2 * SECOND).isEmpty();
  }

  boolean isAtStop(long at) {
    return !stops.subSet(at - 6 * SECOND, at + 3 * SECOND).isEmpty();
  }

  /** Since when no node is away or joining; this time or a later one if one is. */
  long calmSince(long time) {
    return hasNodeAway
        ? time
        : starts.isEmpty() ? NEVER : starts.last() + (nodes.size() > 1 ? JOINING : Launch.STARTING);
  }

  /** Whether the node has peers, and fewer than half of them have had this evidence lately. */
  boolean isRareAmongPeers(NodeEvidence node, String id) {
    return shareWith(id, NEVER, each -> !each.equals(node)).orElse(1) < 0.5;
  }

  /** The share of some running nodes that have had this evidence since a time. */
  OptionalDouble shareWith(String id, long since, Predicate<NodeEvidence> among) {
    return nodes.stream()
        .filter(among)
        .filter(each -> !each.isAway() && !each.isWatched())
        .limit(MAX_COMPARED)
        .mapToInt(each -> each.has(id, since) ? 1 : 0)
        .average();
  }

  /** Whether a finding is about this service or one of its nodes, or rests on their spans. */
  Predicate<FindingReport> concerns() {
    Set<String> names = nodes.stream().map(NodeEvidence::name).collect(Collectors.toSet());
    return finding ->
        finding.subjects().contains(new Subject.OfService(name))
            || finding.findingKey().nodes().anyMatch(names::contains)
            || (finding.findingKey().nodes().findAny().isEmpty()
                && finding.evidence().stream().map(SpanRef::node).anyMatch(names::contains));
  }

  FindingKey findingKey(String kind) {
    return FindingKey.of(mesh, kind, new Subject.OfService(name));
  }

  boolean hasServerAway() {
    return nodes.stream().anyMatch(each -> each.isServer() && each.isAway());
  }

  /** The ID of the clue in the sentence of each open finding about evidence. */
  Map<FindingKey, String> leadingClues() {
    return leadingClues;
  }

  Set<NodeEvidence> nodes() {
    return nodes;
  }

  MeshId mesh() {
    return mesh;
  }

  String name() {
    return name;
  }
}
