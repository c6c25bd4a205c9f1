package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.model.names.AttributeNames.MESH_PEER_ID;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.EventNames;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.model.Event;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds {@code flapping-node}. A node that is cut off marks all its peers down, so only the opinion
 * of a majority counts.
 */
final class FlappingNodes {
  private static final long WINDOW = 10 * MINUTE;

  private static final int MAX_KEPT = 100;

  private final Ring ring;
  private final Reporter reporter;
  private final Map<ObserverAndPeer, Deque<ReceivedSpan>> losses = new HashMap<>();
  private final Set<String> newlyLost = new TreeSet<>();

  FlappingNodes(Ring ring, Reporter reporter) {
    this.ring = ring;
    this.reporter = reporter;
  }

  /** Skips peers without an agent: they may have restarted. */
  void onDiscovery(ReceivedSpan span) {
    for (Event event : span.span().events()) {
      String peer = Attributes.text(event.attributes(), MESH_PEER_ID);
      if (event.name().equals(EventNames.MESH_NODE_LOST)
          && ring.find(peer).isPresent()
          && (losses.containsKey(new ObserverAndPeer(span.node().name(), peer))
              || reporter.admits(losses.size(), Ring.MAX_PAIRS))) {
        Deque<ReceivedSpan> series =
            losses.computeIfAbsent(
                new ObserverAndPeer(span.node().name(), peer), any -> new ArrayDeque<>());
        series.addLast(span);
        if (series.size() > MAX_KEPT) {
          series.removeFirst();
        }
        newlyLost.add(peer);
      }
    }
  }

  /** Waits until a lost node reports again, since its last loss may be a crash. */
  void evaluate(long now) {
    losses.values().removeIf(series -> now - series.getLast().at() > WINDOW);
    for (String name : List.copyOf(newlyLost)) {
      Optional<RingNode> peer = ring.find(name);
      if (peer.isEmpty() || peer.get().isServing(now)) {
        newlyLost.remove(name);
        peer.ifPresent(node -> evaluate(node, now));
      }
    }
  }

  /** It has recovered once it has been seen serving for half the window, and nobody has lost it. */
  Health healthOf(RingNode peer, long now) {
    long lostAt =
        losses.entrySet().stream()
            .filter(each -> each.getKey().peer().equals(peer.name()))
            .mapToLong(each -> each.getValue().getLast().at())
            .max()
            .orElse(NEVER);
    boolean isSteady = now - Math.max(lostAt, peer.node().steadyAt()) > WINDOW / 2;
    return isSteady && ring.serving(now).size() > 1
        ? Health.recovered(peer.latest().at())
        : Health.UNKNOWN;
  }

  private void evaluate(RingNode peer, long now) {
    long from = Math.max(now - WINDOW, Math.max(peer.node().startedAt(), peer.stateSince()));
    List<RingNode> serving = ring.serving(now);
    Limits limits = reporter.limits(ring.keyOf(KindNames.FLAPPING_NODE, peer.name()));
    List<List<ReceivedSpan>> repeated =
        serving.stream()
            .map(observer -> losses.get(new ObserverAndPeer(observer.name(), peer.name())))
            .filter(Objects::nonNull)
            .map(series -> series.stream().filter(each -> each.at() > from).toList())
            .filter(series -> !series.isEmpty() && limits.isReachedBy(series.size()))
            .toList();
    if (2 * repeated.size() > serving.size() && isSeenLocally(peer, repeated, now)) {
      List<ReceivedSpan> fewest = Collections.min(repeated, Comparator.comparingInt(List::size));
      long last = fewest.get(fewest.size() - 1).end();
      Statement statement =
          Sentence.FLAPPING.with(
              peer.name(),
              fewest.size(),
              Duration.ofNanos(last - fewest.get(0).end()),
              repeated.stream().map(series -> series.get(0).node()).toList());
      reporter.report(
          new Detection(
              peer.node().findingKey(KindNames.FLAPPING_NODE),
              Confidence.CERTAIN,
              last,
              last,
              statement,
              fewest.stream().map(ReceivedSpan::ref).toList()),
          WINDOW,
          now);
    }
  }

  /** A bad link between data centres makes the larger one mark all nodes of the other down. */
  private boolean isSeenLocally(RingNode peer, List<List<ReceivedSpan>> repeated, long now) {
    Set<String> local =
        ring.servingByDatacenter(now).get(peer.status().datacenter()).stream()
            .map(RingNode::name)
            .collect(Collectors.toSet());
    return local.size() == 1
        || repeated.stream().anyMatch(series -> local.contains(series.get(0).node().name()));
  }
}
