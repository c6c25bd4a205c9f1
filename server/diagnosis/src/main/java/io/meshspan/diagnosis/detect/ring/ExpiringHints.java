package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds {@code expiring-hints}. The registry makes it a consequence of what keeps the node away. It
 * stands alone for a node that was stopped in order, and then forgotten.
 */
final class ExpiringHints {
  private static final long MAX_AGE = 5 * SECOND;

  private final Ring ring;
  private final Reporter reporter;
  private final Map<ObserverAndPeer, PeerReport> expiring = new LinkedHashMap<>();

  ExpiringHints(Ring ring, Reporter reporter) {
    this.ring = ring;
    this.reporter = reporter;
  }

  void add(PeerReport report) {
    if (report.status().areHintsExpiring()
        && (expiring.containsKey(report.pair())
            || reporter.admits(expiring.size(), Ring.MAX_PAIRS))) {
      expiring.put(report.pair(), report);
    }
  }

  void evaluate(long now) {
    expiring.values().removeIf(each -> now - each.span().at() > MAX_AGE);
    expiring.values().stream()
        .collect(Collectors.groupingBy(PeerReport::peer, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(reports -> report(reports, now));
  }

  private void report(List<PeerReport> reports, long now) {
    PeerReport first = Collections.min(reports, Comparator.comparingLong(ExpiringHints::remaining));
    long remaining = remaining(first);
    Statement statement =
        (remaining > 0 ? Sentence.HINTS_EXPIRE : Sentence.HINTS_EXPIRED)
            .with(
                first.peer(),
                Duration.ofNanos(first.status().hintAge()),
                Duration.ofNanos(remaining > 0 ? remaining : first.status().hintWindow()),
                first.observer().name());
    FindingKey key = ring.keyOf(KindNames.EXPIRING_HINTS, first.peer());
    long at = first.span().end();
    reporter.report(
        new Detection(key, Confidence.CERTAIN, at, at, statement, PeerReport.evidence(reports)),
        now);
    // Nodes that are cut off, or have a wrong clock, store hints for healthy peers.
    reporter
        .topology()
        .dependsOn(
            key,
            reports.stream()
                .map(each -> Place.ofMember(ring.mesh, each.observer().name()))
                .toList());
  }

  private static long remaining(PeerReport report) {
    return report.status().hintWindow() - report.status().hintAge();
  }
}
