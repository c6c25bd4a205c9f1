package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds {@code clock-skew}. Each report proves that one of two clocks is wrong. The node that
 * explains the most reports is blamed.
 */
final class PeerClocks {
  private static final long WINDOW = 10 * SECOND;

  /** The time for other nodes to show which of two clocks is wrong. */
  private static final long WAIT = 3 * SECOND;

  private record Lead(long firstAt, PeerReport latest) {}

  private record Suspect(String node, boolean isAhead) {
    String otherIn(Lead lead) {
      return isAhead ? lead.latest.observer().name() : lead.latest.peer();
    }
  }

  private final Ring ring;
  private final Reporter reporter;
  private final Map<ObserverAndPeer, Lead> leads = new LinkedHashMap<>();

  PeerClocks(Ring ring, Reporter reporter) {
    this.ring = ring;
    this.reporter = reporter;
  }

  void add(PeerReport report) {
    if (report.status().clockLead() > reporter.settings().clockTolerance().toNanos()
        && (leads.containsKey(report.pair()) || reporter.admits(leads.size(), Ring.MAX_PAIRS))) {
      leads.merge(
          report.pair(),
          new Lead(report.span().at(), report),
          (old, next) -> new Lead(old.firstAt, report));
    }
  }

  void evaluate(long now) {
    leads.values().removeIf(each -> now - each.latest.span().at() > WINDOW);
    Map<Suspect, List<ObserverAndPeer>> suspects = new LinkedHashMap<>();
    for (ObserverAndPeer pair : leads.keySet()) {
      for (Suspect each :
          List.of(new Suspect(pair.peer(), true), new Suspect(pair.observer(), false))) {
        suspects.computeIfAbsent(each, any -> new ArrayList<>()).add(pair);
      }
    }
    List<Suspect> likeliestFirst = new ArrayList<>(suspects.keySet());
    likeliestFirst.sort(
        Comparator.<Suspect>comparingInt(each -> -suspects.get(each).size())
            .thenComparing(each -> !reporter.isOpen(keyOf(each))));
    Map<ObserverAndPeer, Lead> unexplained = new HashMap<>(leads);
    for (Suspect suspect : likeliestFirst) {
      List<Lead> own =
          suspects.get(suspect).stream().map(unexplained::remove).filter(Objects::nonNull).toList();
      if (!own.isEmpty()) {
        report(suspect, own, now);
      }
    }
  }

  Health healthOf(FindingReport open, long now) {
    String node = open.subjects().get(0).text();
    boolean isInvolved =
        leads.keySet().stream()
            .anyMatch(it -> it.peer().equals(node) || it.observer().equals(node));
    return isInvolved ? Health.UNKNOWN : ring.healthByPeers(open, now);
  }

  private FindingKey keyOf(Suspect suspect) {
    return ring.keyOf(KindNames.CLOCK_SKEW, suspect.node);
  }

  /** Times are by the clock of a node that is not suspected, or else the backend's. */
  private void report(Suspect suspect, List<Lead> own, long now) {
    List<PeerReport> reports = own.stream().map(Lead::latest).toList();
    long since = own.stream().mapToLong(Lead::firstAt).min().orElseThrow();
    long until = reports.stream().mapToLong(each -> each.span().at()).max().orElseThrow();
    boolean isCorroborated = own.size() > 1;
    if (now - until <= WAIT && until - since >= (isCorroborated ? WAIT : WINDOW)) {
      long skew = reports.stream().mapToLong(each -> each.status().clockLead()).min().orElseThrow();
      long shift =
          ring.find(suspect.otherIn(own.get(0)))
              .map(other -> other.node().activity().spanTime(now) - now)
              .orElse(0L);
      Sentence sentence = suspect.isAhead ? Sentence.CLOCK_AHEAD : Sentence.CLOCK_BEHIND;
      reporter.report(
          new Detection(
              keyOf(suspect),
              isCorroborated ? Confidence.VERY_LIKELY : Confidence.POSSIBLE,
              since + shift,
              until + shift,
              sentence.with(
                  suspect.node,
                  Duration.ofNanos(skew),
                  own.stream().map(suspect::otherIn).toList()),
              PeerReport.evidence(reports)),
          WINDOW,
          now);
    }
  }
}
