package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.detect.ring.LateAnswers.MIN_SLOW_SECONDS;
import static io.meshspan.diagnosis.detect.ring.LateAnswers.WINDOW;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds {@code slow-replica}: a node that answers, but much later than the others. If two nodes are
 * slow only for each other, their link is: {@code delay}.
 */
final class SlowPeers {
  /** Usual waits of this age can clear a node. Only current ones can blame it. */
  private static final long MAX_AGE = 5 * SECOND;

  /** Reports that show a slow node, or a slow link to it. */
  private record Slowness(
      Confidence confidence,
      boolean isOfLink,
      List<PeerReport> reports,
      ToLongFunction<ObserverAndPeer> usual) {}

  private final Ring ring;
  private final Reporter reporter;
  private final WaitHistory history = new WaitHistory();
  private final Map<String, LateAnswers> byPeer = new HashMap<>();

  /** The peers with new reports, and their data centres. */
  private final Map<String, String> updated = new TreeMap<>();

  private final Map<String, UsualWaits> byDatacenter = new HashMap<>();
  private long measuredAt;
  private long expiredAt;
  private int pairs;

  SlowPeers(Ring ring, Reporter reporter) {
    this.ring = ring;
    this.reporter = reporter;
  }

  void add(PeerReport report) {
    long now = report.span().at();
    RingNode observer = report.observer();
    if (report.status().isLongWaitFor(observer.status())
        && isComparable(observer.name(), now)
        && isComparable(report.peer(), now)) {
      history.add(report);
      if (report.status().isSlowFor(observer.status()) && reporter.admits(pairs, Ring.MAX_PAIRS)) {
        pairs +=
            byPeer.computeIfAbsent(report.peer(), any -> new LateAnswers()).add(report) ? 1 : 0;
        updated.put(report.peer(), observer.status().datacenter());
      }
    }
  }

  /** With a wrong clock, requests seem to have expired, and get no answer. */
  private boolean isComparable(String name, long now) {
    return ring.find(name).map(node -> node.isSettled(now)).orElse(true)
        && !reporter.isOpen(ring.keyOf(KindNames.CLOCK_SKEW, name));
  }

  void evaluate(long now) {
    updated.forEach((peer, datacenter) -> evaluate(peer, datacenter, now));
    updated.clear();
    if (Math.abs(now - expiredAt) >= WINDOW / 2) {
      expiredAt = now;
      byPeer.values().removeIf(each -> each.expire(now));
      pairs = byPeer.values().stream().mapToInt(LateAnswers::observerCount).sum();
      history.forgetNodesOutside(ring);
    }
  }

  /** Late answers are no recovery, even if the other nodes have become as slow. */
  Health healthOf(FindingReport open, long now) {
    long comparable = ring.serving(now).stream().filter(it -> isComparable(it.name(), now)).count();
    int minWitnesses = open.confidence() == Confidence.VERY_LIKELY && comparable > 2 ? 2 : 1;
    Predicate<String> isLate =
        name ->
            byPeer.containsKey(name)
                && byPeer.get(name).witnesses(MIN_SLOW_SECONDS / 2, now).size() >= minWitnesses;
    Stream<String> involved =
        Stream.concat(open.nodes(), open.evidence().stream().map(SpanRef::node));
    boolean isHidden =
        involved.anyMatch(
            name ->
                ring.find(name).filter(it -> it.node().isUp()).isPresent()
                    && !isComparable(name, now));
    // Nobody waits for a slow node while there are no requests.
    boolean isIdle =
        open.evidence().stream()
            .flatMap(each -> ring.find(each.node()).stream())
            .allMatch(each -> each.status().usualWait() == 0);
    return isHidden || isIdle || open.nodes().allMatch(isLate)
        ? Health.UNKNOWN
        : ring.healthByPeers(open, now);
  }

  private void evaluate(String peer, String datacenter, long now) {
    if (measuredAt != now) {
      UsualWaits earlier =
          Math.abs(now - measuredAt) > MAX_AGE ? null : byDatacenter.get(datacenter);
      if (earlier != null && slowness(peer, earlier, now).isEmpty()) {
        return;
      }
      measure(now);
    }
    Optional.ofNullable(byDatacenter.get(datacenter))
        .flatMap(usual -> slowness(peer, usual, now))
        .ifPresent(slowness -> reportSlowness(peer, slowness, now));
  }

  /** A node that waits alike for all its peers may itself be slow, so its waits do not count. */
  private void measure(long now) {
    Set<String> observers =
        byPeer.values().stream()
            .flatMap(each -> each.witnesses(1, now).stream())
            .collect(Collectors.toSet());
    Set<String> slow = byPeer.keySet().stream().filter(this::hasAlert).collect(Collectors.toSet());
    measuredAt = now;
    byDatacenter.clear();
    ring.servingByDatacenter(now)
        .forEach(
            (name, nodes) ->
                byDatacenter.put(name, new UsualWaits(nodes, history, observers, slow)));
  }

  private boolean hasAlert(String node) {
    return reporter
        .find(ring.keyOf(KindNames.SLOW_REPLICA, node))
        .filter(open -> open.confidence() == Confidence.VERY_LIKELY)
        .isPresent();
  }

  private Optional<Slowness> slowness(String peer, UsualWaits usual, long now) {
    LateAnswers answers = byPeer.get(peer);
    int steady = answers.witnesses(MIN_SLOW_SECONDS, now).size();
    ToLongFunction<ObserverAndPeer> besideNode = pair -> usual.besideNode(pair, steady);
    LateAnswers slow = answers.above(besideNode);
    List<PeerReport> corroborated = slow.corroborated(now);
    if (!corroborated.isEmpty()) {
      return Optional.of(new Slowness(Confidence.VERY_LIKELY, false, corroborated, besideNode));
    }
    LateAnswers overLink = slow.above(usual::besideLink);
    List<String> witnesses = overLink.witnesses(MIN_SLOW_SECONDS, now);
    if (witnesses.isEmpty()) {
      return Optional.empty();
    }
    LateAnswers converse = byPeer.get(witnesses.get(0));
    boolean isMutual =
        converse != null
            && converse
                .above(usual::besideLink)
                .witnesses(MIN_SLOW_SECONDS / 2, now)
                .contains(peer);
    return Optional.of(
        new Slowness(
            isMutual ? Confidence.LIKELY : Confidence.POSSIBLE,
            isMutual,
            overLink.from(witnesses),
            usual::besideLink));
  }

  private void reportSlowness(String peer, Slowness slowness, long now) {
    List<PeerReport> reports = slowness.reports;
    Duration wait = median(reports, each -> each.status().longestWait());
    Duration usual =
        median(
            reports,
            each ->
                Math.max(
                    each.observer().status().usualWait(), slowness.usual.applyAsLong(each.pair())));
    if (slowness.isOfLink) {
      Subject link = Subject.OfLink.between(peer, reports.get(0).observer().name());
      report(
          FindingKey.of(ring.mesh, KindNames.DELAY, link),
          slowness,
          Sentence.SLOW_PEER_LINK.with(link.nodes(), wait, usual),
          now);
      return;
    }
    if (slowness.confidence == Confidence.POSSIBLE && hasAlert(peer)) {
      return; // one witness alone does not keep an alert firing
    }
    FindingKey key = ring.keyOf(KindNames.SLOW_REPLICA, peer);
    report(
        key,
        slowness,
        Sentence.SLOW_PEER.with(peer, PeerReport.observers(reports), wait, usual),
        now);
  }

  private void report(FindingKey key, Slowness slowness, Statement statement, long now) {
    LongSummaryStatistics times =
        slowness.reports.stream().mapToLong(each -> each.span().end()).summaryStatistics();
    reporter.report(
        new Detection(
            key,
            slowness.confidence,
            times.getMin(),
            times.getMax(),
            statement,
            PeerReport.evidence(slowness.reports)),
        WINDOW,
        now);
  }

  private static Duration median(List<PeerReport> reports, ToLongFunction<PeerReport> nanos) {
    return Duration.ofNanos(
        reports.stream().mapToLong(nanos).sorted().toArray()[reports.size() / 2]);
  }
}
