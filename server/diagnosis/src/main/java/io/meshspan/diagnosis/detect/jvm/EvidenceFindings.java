package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.model.names.KindNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reports the clues of one service that are alerts or hints. */
final class EvidenceFindings {
  /** Evidence becomes a hint if it outlasts its incident by this. */
  private static final long AFTERMATH = 20 * SECOND;

  /** Longer than {@link NodeEvidence#REFRESH}, after which a finding is reported again. */
  private static final long KEEP = 5 * SECOND;

  /** A clue that began this much later than a hint is another fault. */
  private static final long SAME_FAULT = MINUTE;

  private static final int MAX_SPANS = 5;

  private final Reporter reporter;
  private final ServiceEvidence service;
  private final long now;
  private final Map<FindingKey, Detection> reported = new HashMap<>();

  private final Set<NodeEvidence> withNewFinding = new HashSet<>();

  private EvidenceFindings(Reporter reporter, ServiceEvidence service, long now) {
    this.reporter = reporter;
    this.service = service;
    this.now = now;
  }

  static void evaluate(
      ServiceEvidence service, Collection<ServiceEvidence> all, Reporter reporter, long now) {
    if (service.update(reporter, now)) {
      EvidenceFindings findings = new EvidenceFindings(reporter, service, now);
      findings.reportAlerts();
      if (service.areHintsDue(now)) {
        service.errors.evaluate(all, reporter, now);
        service.pools.evaluate(reporter, now);
        service.signs.evaluate(all, reporter, now);
        findings.reportHints();
      }
    }
  }

  /** The groups of clues, the heaviest first. */
  private List<List<Clue>> groups(Stream<NodeEvidence> nodes, Predicate<Clue> isWanted) {
    List<List<Clue>> groups =
        new ArrayList<>(
            Clue.grouped(nodes.flatMap(it -> it.reportable().stream()).filter(isWanted)));
    groups.forEach(same -> Collections.swap(same, 0, indexOfHeaviest(same)));
    groups.sort(Comparator.comparing(same -> same.get(0), Clue.HEAVIEST_FIRST));
    return groups;
  }

  private static int indexOfHeaviest(List<Clue> same) {
    int heaviest = 0;
    for (int i = 1; i < same.size(); i++) {
      heaviest = same.get(i).weight().compareTo(same.get(heaviest).weight()) > 0 ? i : heaviest;
    }
    return heaviest;
  }

  /** Reports the clues that are a fault by themselves, or that explain an alert. */
  private void reportAlerts() {
    Stream<NodeEvidence> nodes = service.nodes().stream().filter(NodeEvidence::mayAlert);
    for (List<Clue> same :
        groups(nodes, it -> it.mayCause() || it.severity() == Clue.Severity.ALERT)) {
      FindingKey key = keyOf(same);
      boolean isFault = same.stream().anyMatch(each -> each.severity() == Clue.Severity.ALERT);
      if (isFault
          || service.raised().contains(same.get(0).group())
          || reporter.find(key).filter(each -> !each.isHint()).isPresent()) {
        boolean isHarm = same.get(0).weight().role() == Role.HARM;
        report(key, same, isFault && !isHarm ? Confidence.CERTAIN : Confidence.VERY_LIKELY);
        if (isHarm) { // a fault of any node of a cluster may affect the clients of another
          reporter.topology().dependsOn(key, Place.of(service.findingKey(key.kind())));
        } else if (key.kind().equals(KindNames.SCARCE_RESOURCE)) {
          reporter.topology().endsIn(key, openKeys(same, KindNames.EXHAUSTED_RESOURCE).findFirst());
        } else if (key.kind().equals(KindNames.EXHAUSTED_RESOURCE)) {
          openKeys(same, KindNames.SCARCE_RESOURCE)
              .forEach(warning -> reporter.topology().endsIn(warning, Optional.of(key)));
        }
      }
    }
    service.raised().clear();
  }

  /** The open findings of a kind that rest on the nodes of these clues. */
  private Stream<FindingKey> openKeys(List<Clue> same, String kind) {
    return same.stream()
        .flatMap(each -> each.node().clues().stream())
        .filter(each -> each.kind().equals(kind))
        .flatMap(this::possibleKeysOf)
        .filter(reporter::isOpen);
  }

  /**
   * Reports what goes on without an incident. A node gets one new finding at a time, so that the
   * clues that began with it can become its evidence instead.
   */
  private void reportHints() {
    Predicate<Clue> isHint =
        each ->
            each.severity() == Clue.Severity.HINT
                && (each.lastAt() > each.node().explainedUntil(each) + AFTERMATH
                    || each.node().alerts.contains(each.kind(), each.id())
                    || isOpenConsequence(each));
    for (List<Clue> same : groups(service.nodes().stream(), isHint)) {
      FindingKey key = keyOf(same);
      if (reporter.isOpen(key)) {
        if (isConfirmedByHints(key)) {
          report(key, same, Confidence.POSSIBLE);
        }
      } else if (!withNewFinding.contains(same.get(0).node())) {
        report(key, same, Confidence.POSSIBLE);
      }
    }
  }

  private boolean isConfirmedByHints(FindingKey key) {
    return reporter.find(key).filter(it -> it.isHint() || reporter.alertsOnHints(key)).isPresent();
  }

  /** A hint that has joined an open incident would otherwise end while its evidence goes on. */
  private boolean isOpenConsequence(Clue clue) {
    return possibleKeysOf(clue).filter(key -> leads(clue, key)).anyMatch(reporter::hasOpenCause);
  }

  private Stream<FindingKey> possibleKeysOf(Clue clue) {
    return Stream.of(clue.node().findingKey(clue.kind()), service.findingKey(clue.kind()));
  }

  /** The same evidence on several nodes is one finding about their service, until it is over. */
  private FindingKey keyOf(List<Clue> same) {
    Clue first = same.get(0);
    FindingKey shared = service.findingKey(first.kind());
    // One node's alert names that node, also if its peers have had the same as a hint.
    boolean outgrowsHint =
        first.severity() == Clue.Severity.ALERT
            && reporter.find(shared).filter(FindingReport::isHint).isPresent();
    boolean wasShared =
        (leads(first, shared) && !outgrowsHint)
            || (first.kind().equals(KindNames.DEGRADED_SERVER) && reporter.isOpen(shared));
    boolean isOnSeveral = same.stream().anyMatch(each -> !each.node().equals(first.node()));
    FindingKey own = first.node().findingKey(first.kind());
    // It is the alert of the service, or of a replica that this one has replaced.
    boolean isInherited = alertsOf(first).anyMatch(key -> !key.equals(own));
    return isOnSeveral || wasShared || isInherited ? shared : own;
  }

  /** The open alerts of this clue's kind that rest on it, or on other evidence of its node. */
  private Stream<FindingKey> alertsOf(Clue clue) {
    return clue.node().alerts.all().stream()
        .filter(
            it -> it.symptom().id().equals(clue.id()) || clue.node().isNamed(it.symptom().node()))
        .map(NodeAlerts.Alert::key)
        .filter(key -> key.kind().equals(clue.kind()) && reporter.isOpen(key))
        .distinct();
  }

  private boolean leads(Clue clue, FindingKey key) {
    Clue leading = service.leadingClues().get(key);
    return leading != null && leading.group().equals(clue.group());
  }

  private void report(FindingKey key, List<Clue> same, Confidence confidence) {
    Clue first = same.get(0);
    for (Clue each : same) {
      for (FindingKey narrow : alertsOf(each).filter(it -> !it.equals(key)).toList()) {
        if (narrow.subjects().get(0) instanceof Subject.OfNode) {
          reporter.widen(narrow, key);
          reporter.answer(narrow, Health.FAULTY, now); // if the service had an alert already
        }
      }
    }
    Detection leading = reported.get(key);
    if (leading != null) {
      service.furtherClues(key).add(first.group());
      send(leading, same);
      return;
    }
    service.furtherClues(key).clear();
    boolean wasOpen = reporter.isOpen(key);
    if (confidence != Confidence.POSSIBLE) {
      same.forEach(service::onAlertWith);
    }
    long since = Clue.earliest(same).since();
    if (!leads(first, key)
        && service.leadingClues().containsKey(key)
        && reporter
            .find(key)
            .filter(open -> since > open.since() + SAME_FAULT && open.isHint())
            .isPresent()) {
      reporter.answer(
          key, Health.recovered(now, since), now); // other evidence has begun much later
    }
    for (Clue each : same) {
      FindingKey ofNode = each.node().findingKey(key.kind());
      if (leads(each, ofNode)) {
        reporter.widen(ofNode, key);
      }
    }
    service.onReported(key, first, now);
    long lastAt =
        key.kind().equals(KindNames.FAILED_START)
            ? first.node().time(now)
            : same.stream().mapToLong(Clue::lastAt).max().orElseThrow();
    List<SpanRef> spans = same.stream().map(Clue::span).limit(MAX_SPANS).toList();
    reported.put(key, new Detection(key, confidence, since, lastAt, Clue.describe(same), spans));
    send(reported.get(key), same);
    if (key.kind().equals(KindNames.SCARCE_RESOURCE)
        || key.kind().equals(KindNames.EXHAUSTED_RESOURCE)) {
      reporter.setCheck(key, HeapAdvice.of(first));
    }
    if (!wasOpen && reporter.isOpen(key)) { // the settings may ignore it
      withNewFinding.add(first.node());
      if (first.weight().role() == Role.LOAD) { // one flood raises another counter on each node
        List<Place> peers = new ArrayList<>(Place.of(service.findingKey(key.kind())));
        service.nodes().forEach(node -> peers.addAll(Place.of(node.findingKey(key.kind()))));
        reporter.topology().affects(key, peers);
      }
    }
  }

  /** Reports a finding, and adds these clues to what must recover. */
  private void send(Detection it, List<Clue> clues) {
    FindingKey key = it.findingKey();
    boolean isHint = it.confidence() == Confidence.POSSIBLE && !reporter.alertsOnHints(key);
    List<Criterion> criteria =
        clues.stream()
            .filter(any -> !isHint)
            .map(each -> each.node().alerts.symptomOf(each, key.kind()).toCriterion())
            .toList();
    reporter.report(
        new Detection(
            key,
            it.confidence(),
            it.since(),
            it.lastSeen(),
            it.statement(),
            it.evidence(),
            criteria),
        isHint ? KEEP : Symptom.HOLD,
        now);
  }
}
