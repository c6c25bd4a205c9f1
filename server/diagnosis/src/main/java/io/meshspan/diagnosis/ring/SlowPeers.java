package io.meshspan.diagnosis.ring;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.declared.DeclaredFindings;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds {@code slow-replica}: a node that answers, but much later than the others. If two nodes are
 * slow only for each other, their link is: {@code delay}.
 */
final class SlowPeers {
  private static final long WINDOW = 10 * SECOND;

  /** A garbage collection or a flush delays answers for fewer of the window's seconds. */
  private static final int MIN_SLOW_SECONDS = 8;

  private final Ring ring;
  private final Reporter reporter;
  private final Map<String, DeclaredFindings> declared;
  private final Map<ObserverAndPeer, Deque<PeerReport>> recent = new LinkedHashMap<>();
  private boolean hasNewReports;

  SlowPeers(Ring ring, Reporter reporter, Map<String, DeclaredFindings> declared) {
    this.ring = ring;
    this.reporter = reporter;
    this.declared = declared;
  }

  /** Returns the newest open finding about requests that are expensive on this node. */
  private Optional<FindingReport> loadOn(Node node) {
    return Stream.of(KindNames.HOT_PARTITION, KindNames.TOMBSTONE_READS)
        .flatMap(kind -> declared.get(kind).openOn(node))
        .max(Comparator.comparingLong(FindingReport::since));
  }

  void add(PeerReport report) {
    long now = report.span().at();
    if (report.status().isSlowFor(report.observer().status())
        && isComparable(report.observer().name(), now)
        && isComparable(report.peer(), now)
        && recent.size() < Ring.MAX_PAIRS) {
      Deque<PeerReport> series = recent.computeIfAbsent(report.pair(), any -> new ArrayDeque<>());
      series.removeIf(each -> Math.abs(report.span().end() - each.span().end()) >= WINDOW);
      series.addLast(report);
      if (series.size() > WINDOW / SECOND) {
        series.removeFirst();
      }
      hasNewReports = true;
    }
  }

  /** With a wrong clock, requests seem to have expired, and get no answer. */
  private boolean isComparable(String name, long now) {
    return ring.find(name).map(node -> node.isSettled(now)).orElse(true)
        && !reporter.isOpen(ring.keyOf(KindNames.CLOCK_SKEW, name));
  }

  void evaluate(long now) {
    recent.values().removeIf(series -> now - series.getLast().span().at() > WINDOW / 2);
    if (hasNewReports) {
      hasNewReports = false;
      recent.values().stream()
          .filter(series -> series.size() >= MIN_SLOW_SECONDS)
          .map(Deque::getLast)
          .collect(Collectors.groupingBy(PeerReport::peer, TreeMap::new, Collectors.toList()))
          .forEach((peer, reports) -> evaluate(peer, reports, now));
    }
  }

  private void evaluate(String peer, List<PeerReport> reports, long now) {
    PeerReport first = reports.get(0);
    List<PeerReport> series =
        reports.stream().flatMap(each -> recent.get(each.pair()).stream()).toList();
    Duration wait = median(series, each -> each.status().longestWait());
    Duration usual = median(series, each -> each.observer().status().usualWait());
    Deque<PeerReport> converse = recent.get(first.pair().reversed());
    if (reports.size() == 1 && converse != null && 2 * converse.size() >= MIN_SLOW_SECONDS) {
      Subject link = Subject.OfLink.between(peer, first.observer().name());
      report(
          FindingKey.of(ring.mesh, KindNames.DELAY, link),
          Confidence.LIKELY,
          Sentence.SLOW_PEER_LINK.with(link.nodes(), wait, usual),
          series,
          now);
    } else {
      FindingKey key = ring.keyOf(KindNames.SLOW_REPLICA, peer);
      if (reports.size() == 1
          && reporter
              .find(key)
              .filter(open -> open.confidence() != Confidence.POSSIBLE)
              .isPresent()) {
        return; // one witness alone does not keep an alert firing
      }
      report(
          key,
          reports.size() > 1 ? Confidence.VERY_LIKELY : Confidence.POSSIBLE,
          Sentence.SLOW_PEER.with(peer, PeerReport.observers(reports), wait, usual),
          series,
          now);
      ring.find(peer)
          .flatMap(node -> loadOn(node.node()))
          .filter(any -> !reporter.isOpen(ring.keyOf(KindNames.SLOW_DISK, peer)))
          .ifPresent(cause -> explainIfRecent(key, cause));
    }
  }

  /** A table's old problem, which may be silenced, must not hide a node that has become slow. */
  private void explainIfRecent(FindingKey slow, FindingReport cause) {
    reporter
        .find(slow)
        .filter(
            effect ->
                cause.confidence() != Confidence.POSSIBLE
                    && Math.abs(effect.since() - cause.since()) < MINUTE)
        .ifPresent(effect -> reporter.explain(slow, cause.findingKey()));
  }

  private void report(
      FindingKey key,
      Confidence confidence,
      Statement statement,
      List<PeerReport> series,
      long now) {
    reporter.report(
        new Detection(
            key,
            confidence,
            series.get(0).span().end(),
            series.get(series.size() - 1).span().end(),
            statement,
            PeerReport.evidence(series)),
        WINDOW,
        now);
  }

  private static Duration median(List<PeerReport> reports, ToLongFunction<PeerReport> nanos) {
    return Duration.ofNanos(
        reports.stream().mapToLong(nanos).sorted().toArray()[reports.size() / 2]);
  }
}
