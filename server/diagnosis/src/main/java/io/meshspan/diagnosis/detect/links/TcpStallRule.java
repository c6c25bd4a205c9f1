package io.meshspan.diagnosis.detect.links;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.links.ListenerIndex.Listener;
import io.meshspan.diagnosis.detect.links.ReportedStall.Sign;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.NodePair;
import io.meshspan.diagnosis.topology.node.NodeState;
import io.meshspan.diagnosis.topology.node.Nodes;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports stalled TCP connections. A running host acknowledges data even if its process is frozen,
 * so unacknowledged data between two running nodes proves a fault of the network. Any other stall
 * is a symptom of its peer.
 */
public final class TcpStallRule implements Rule {
  private static final String KIND = KindNames.STALLED_CONNECTIONS;
  private static final Set<String> KINDS = Set.of(KIND, KindNames.CUT, KindNames.PARTITION);

  /** A report holds this long, since a stall shows only while the process tries to send. */
  private static final long VALIDITY = 3 * MINUTE / 4;

  /** Spans that arrive this long after a stall began were sent during it. */
  private static final long EXPORT_DELAY = 10 * SECOND;

  private static final int MAX_STALLS = 5_000;
  private static final int MAX_EVIDENCE = 3;

  private final Nodes nodes;
  private final Reporter reporter;
  private final BiFunction<FindingReport, Long, Health> ofObservers;
  private final ListenerIndex listeners;
  private final BoundedMap<Key, ReportedStall> stalls;
  private final Map<MeshId, FindingKey> partitions = new HashMap<>();
  private long evaluatedAt;

  private record Key(Node node, String address) {}

  public TcpStallRule(
      Nodes nodes,
      Reporter reporter,
      BiFunction<FindingReport, Long, Health> ofObservers,
      Runnable onDropped) {
    this.nodes = nodes;
    this.ofObservers = ofObservers;
    this.reporter = reporter;
    this.listeners = new ListenerIndex(onDropped);
    this.stalls = new BoundedMap<>(MAX_STALLS, ReportedStall::arrivedAt, onDropped);
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(SpanNames.RUNTIME_STATUS, listeners::onStatus);
    spans.add(SpanNames.RUNTIME_TCP_STALL, this::onStall);
  }

  private void onStall(Span span, Node node, long now) {
    ReportedStall stall = ReportedStall.read(span, node, now);
    if (!stall.address().isEmpty()) {
      stalls.put(new Key(node, stall.address()), stall, now);
    }
  }

  @Override
  public boolean comparesNodes() {
    return true;
  }

  @Override
  public void evaluate(long now) {
    stalls.values().removeIf(each -> now - each.arrivedAt() > VALIDITY || !each.node().isUp());
    partitions.values().removeIf(key -> !reporter.isOpen(key));
    Set<Node> overflowing =
        stalls.values().stream()
            .filter(each -> each.sign() == Sign.ACCEPT_QUEUE)
            .map(ReportedStall::node)
            .collect(Collectors.toSet());
    Map<FindingKey, List<ReportedStall>> symptoms = new LinkedHashMap<>();
    Map<MeshId, Map<NodePair, ReportedStall>> cuts = new LinkedHashMap<>();
    for (ReportedStall stall : stalls.values()) {
      Optional<Listener> listener =
          stall.sign() == Sign.ACCEPT_QUEUE
              ? Optional.of(new Listener(stall.node(), now, now))
              : listeners.find(stall.address());
      if (listener.filter(Listener::isGone).isPresent()) {
        continue;
      }
      Node peer = listener.map(Listener::node).orElse(null);
      FindingKey key =
          peer != null
              ? peer.findingKey(KIND)
              : FindingKey.of(stall.node().mesh(), KIND, new Subject.OfDependency(stall.address()));
      if (peer != null && !overflowing.contains(peer) && provesCut(stall, listener.get(), now)) {
        cuts.computeIfAbsent(peer.mesh(), any -> new LinkedHashMap<>())
            .merge(NodePair.of(stall.node(), peer), stall, (a, b) -> a.age() < b.age() ? b : a);
      } else if (reporter.isAlerting(key)
          || hasLasted(stall, peer == null ? stall.node() : peer, key)) {
        symptoms.computeIfAbsent(key, any -> new ArrayList<>()).add(stall);
      }
    }
    cuts.forEach((mesh, links) -> reportNetwork(mesh, links, now));
    symptoms.forEach((key, all) -> reportSymptom(key, all, now));
    for (FindingReport each : reporter.open(KINDS::contains)) {
      if (!each.isHint() && isOwn(each)) {
        reporter.answer(each.findingKey(), healthOf(each, now), now);
      }
    }
    evaluatedAt = now;
  }

  /** Other rules report cuts and partitions too, from better evidence. */
  private static boolean isOwn(FindingReport alert) {
    return alert.evidence().stream().allMatch(it -> it.name().equals(SpanNames.RUNTIME_TCP_STALL))
        && alert.criteria().stream().allMatch(it -> it.name().startsWith(Symptom.TCP));
  }

  /** Its stalls may go on as part of another finding. A peer that is down ends none of them. */
  private Health healthOf(FindingReport alert, long now) {
    Set<List<String>> own =
        alert.criteria().stream()
            .map(it -> List.of(it.node(), it.name()))
            .collect(Collectors.toSet());
    OptionalLong latest =
        stalls.values().stream()
            .filter(it -> own.contains(List.of(it.node().name(), Symptom.TCP + it.address())))
            .filter(it -> listeners.find(it.address()).filter(Listener::isGone).isEmpty())
            .mapToLong(ReportedStall::arrivedAt)
            .max();
    if (latest.isPresent()) {
      return latest.getAsLong() >= evaluatedAt ? Health.FAULTY : Health.UNKNOWN;
    }
    Stream<Health> ofPeers =
        alert
            .findingKey()
            .nodes()
            .map(name -> nodes.healthOf(alert.mesh(), name, it -> healthOfPeer(it, now)));
    return Health.ofAll(Stream.concat(Stream.of(ofObservers.apply(alert, now)), ofPeers));
  }

  private static Health healthOfPeer(Node peer, long now) {
    if (peer.state() == NodeState.LEFT) {
      return Health.GONE;
    }
    return peer.isUp() && now - peer.steadyAt() > VALIDITY ? Health.recovered(now) : Health.UNKNOWN;
  }

  private static boolean provesCut(ReportedStall stall, Listener listener, long now) {
    Node peer = listener.node();
    return stall.sign() == Sign.UNACKNOWLEDGED
        && !peer.equals(stall.node())
        && peer.mesh().equals(stall.node().mesh())
        && runsDuring(stall, listener, now);
  }

  private static boolean runsDuring(ReportedStall stall, Listener listener, long now) {
    return listener.node().isSending(now)
        && listener.announcedAt() > stall.arrivedAt() - stall.age() + EXPORT_DELAY;
  }

  private boolean hasLasted(ReportedStall stall, Node peer, FindingKey key) {
    long age = Math.min(stall.ageFor(stall.node()), stall.ageFor(peer));
    return age >= reporter.limits(key).nanos(Limit.FOR);
  }

  /** Once one link has lasted, the younger ones join it, so that one fault has one finding. */
  private void reportNetwork(MeshId mesh, Map<NodePair, ReportedStall> links, long now) {
    links.keySet().removeIf(this::isKnownFromHooks);
    if (links.entrySet().stream().noneMatch(each -> hasLasted(each.getKey(), each.getValue()))) {
      return;
    }
    Set<Node> side = smallerSide(links.keySet());
    List<Node> all = links.keySet().stream().flatMap(it -> it.nodes().stream()).toList();
    FindingKey key = partitions.get(mesh);
    if (key == null || key.nodes().noneMatch(names(all.stream())::contains)) {
      List<Subject> subjects = side.stream().map(Node::subject).toList();
      key =
          links.size() == 1
              ? links.keySet().iterator().next().findingKey(KindNames.CUT)
              : new FindingKey(mesh, KindNames.PARTITION, subjects);
    }
    if (key.kind().equals(KindNames.PARTITION)) {
      partitions.put(mesh, key); // its links come and go, as the nodes give up and try again
    }
    Set<String> others = names(all.stream().filter(each -> !side.contains(each)));
    report(
        key,
        Confidence.VERY_LIKELY,
        Sentence.PACKETS_DROPPED.with(names(side.stream()), others, longest(links.values())),
        links.values(),
        now);
    reporter.topology().affects(key, placesOf(all.stream()));
  }

  private boolean hasLasted(NodePair link, ReportedStall stall) {
    return link.nodes().stream().allMatch(each -> hasLasted(stall, each, each.findingKey(KIND)));
  }

  private boolean isKnownFromHooks(NodePair link) {
    return reporter.topology().connectivity().separates(link)
        || reporter.find(link.findingKey(KindNames.CUT)).stream()
            .flatMap(cut -> cut.evidence().stream())
            .anyMatch(span -> !span.name().equals(SpanNames.RUNTIME_TCP_STALL));
  }

  /** Of each link, the end that has more failed links, unless the other is already included. */
  private static Set<Node> smallerSide(Set<NodePair> links) {
    Map<Node, Integer> counts = new HashMap<>();
    links.forEach(link -> link.nodes().forEach(node -> counts.merge(node, 1, Integer::sum)));
    Set<Node> side = new TreeSet<>(Comparator.comparing(Node::name));
    for (NodePair link : links) {
      if (!side.contains(link.low()) && !side.contains(link.high())) {
        side.add(counts.get(link.high()) > counts.get(link.low()) ? link.high() : link.low());
      }
    }
    return side;
  }

  /**
   * The address of a peer that has shut down unnoticed may drop connection attempts. A single
   * connection to an unknown peer may have been dropped by a NAT gateway. Both are only hints.
   */
  private void reportSymptom(FindingKey key, List<ReportedStall> all, long now) {
    ReportedStall first = all.stream().min(Comparator.comparing(ReportedStall::sign)).orElseThrow();
    List<ReportedStall> alike = all.stream().filter(it -> it.sign() == first.sign()).toList();
    long connections = alike.stream().mapToLong(ReportedStall::connections).sum();
    boolean isHarm =
        first.sign() == Sign.CONNECTING
            ? listeners.find(first.address()).filter(it -> runsDuring(first, it, now)).isPresent()
            : key.nodes().findAny().isPresent() || reporter.limits(key).isReachedBy(connections);
    Set<String> senders = names(alike.stream().map(ReportedStall::node));
    String peer = key.subjects().get(0).text();
    report(
        key,
        isHarm ? Confidence.LIKELY : Confidence.POSSIBLE,
        first.sign().sentence.with(peer, senders, longest(alike), first.address()),
        alike,
        now);
    reporter.topology().affects(key, placesOf(all.stream().map(ReportedStall::node)));
  }

  private void report(
      FindingKey key,
      Confidence confidence,
      Statement statement,
      Collection<ReportedStall> all,
      long now) {
    if (all.stream().allMatch(each -> each.arrivedAt() < evaluatedAt)) {
      return; // the sentence must not shrink while the last reports expire
    }
    reporter.report(
        new Detection(
            key,
            confidence,
            all.stream().mapToLong(each -> each.at() - each.age()).min().orElseThrow(),
            all.stream().mapToLong(ReportedStall::at).max().orElseThrow(),
            statement,
            all.stream().limit(MAX_EVIDENCE).map(ReportedStall::span).toList(),
            all.stream().map(ReportedStall::toCriterion).toList()),
        confidence == Confidence.POSSIBLE && !reporter.alertsOnHints(key) ? VALIDITY : Symptom.HOLD,
        now);
  }

  private static Duration longest(Collection<ReportedStall> all) {
    return Duration.ofNanos(all.stream().mapToLong(ReportedStall::age).max().orElseThrow());
  }

  private static Set<String> names(Stream<Node> nodes) {
    return nodes.map(Node::name).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The nodes, and their services. */
  private static List<Place> placesOf(Stream<Node> nodes) {
    return nodes
        .flatMap(
            node ->
                Stream.of(node.subject(), new Subject.OfService(node.service().name()))
                    .map(subject -> new Place(node.mesh(), subject)))
        .toList();
  }
}
