package io.meshspan.diagnosis.detect.jvm;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.diagnosis.report.Symptom;
import io.meshspan.diagnosis.topology.Place;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reports the harm that JVM diagnostics show, whatever its cause. A service has one finding of each
 * kind, however many nodes and messages show it.
 */
final class HarmFindings {
  private static final int MAX_SPANS = 5;

  /**
   * A clue that is harm if it lasts.
   *
   * @param from since when no start or stop accounts for it
   * @param sentence takes the names of the nodes that have it
   * @param size the largest gives the finding its sentence
   */
  record Harm(
      Clue clue,
      long from,
      double size,
      Function<List<String>, Statement> sentence,
      Optional<String> advice) {}

  private final ServiceEvidence service;
  private final String kind;
  private Optional<FindingKey> open = Optional.empty();
  private boolean isDue;

  HarmFindings(ServiceEvidence service, String kind) {
    this.service = service;
    this.kind = kind;
  }

  void report(List<Harm> all, Reporter reporter, long now) {
    open =
        Stream.concat(open.stream(), all.stream().flatMap(it -> alertOf(it.clue()).stream()))
            .filter(reporter::isOpen)
            .findFirst();
    List<Harm> harms = all.stream().filter(each -> hasLasted(each, reporter)).toList();
    // An alert that opens at the same time gets one evaluation to account for the clues.
    boolean wasDue = isDue;
    isDue = !harms.isEmpty();
    if (!isDue || !(wasDue || ownFinding(harms.get(0).clue().node(), reporter).isPresent())) {
      return;
    }
    Harm worst = Collections.max(harms, Comparator.comparingDouble(Harm::size));
    FindingKey key = keyOf(harms, reporter);
    open.filter(narrow -> !narrow.equals(key)).ifPresent(narrow -> reporter.widen(narrow, key));
    open = Optional.of(key);
    List<Clue> clues = harms.stream().map(Harm::clue).toList();
    List<Clue> same = clues.stream().filter(each -> each.id().equals(worst.clue().id())).toList();
    reporter.report(
        new Detection(
            key,
            Confidence.VERY_LIKELY,
            Clue.earliest(clues).since(),
            clues.stream().mapToLong(Clue::lastAt).max().orElseThrow(),
            worst.sentence().apply(same.stream().map(each -> each.node().name()).toList()),
            Stream.concat(same.stream(), clues.stream())
                .map(Clue::span)
                .distinct()
                .limit(MAX_SPANS)
                .toList(),
            clues.stream().map(it -> it.node().alerts.symptomOf(it, kind).toCriterion()).toList()),
        Symptom.HOLD,
        now);
    reporter.setCheck(key, worst.advice().map(text -> new Note(Note.Type.CHECK, text)));
    // A fault of any node may show on its peers.
    reporter.topology().dependsOn(key, Place.of(service.findingKey(kind)));
    if (reporter.isOpen(key)) { // the settings may ignore it
      service.onReported(key, worst.clue(), now);
      clues.forEach(service::onAlertWith);
      clues.forEach(each -> each.node().onExplained(each, now));
    }
  }

  /** What another alert accounts for needs none of its own, unless it outlasts that. */
  private boolean hasLasted(Harm harm, Reporter reporter) {
    Clue clue = harm.clue();
    NodeEvidence node = clue.node();
    Optional<FindingReport> own = ownFinding(node, reporter);
    long from = harm.from();
    if (own.isEmpty() && service.hadAlertWith(clue.id(), clue.since())) {
      from = Math.max(from, node.explainedUntil(clue));
    }
    return clue.lastAt() - from >= reporter.limits(node.findingKey(kind)).nanos(Limit.FOR)
        || alertOf(clue).isPresent()
        || own.filter(each -> each.since() >= clue.since()).isPresent();
  }

  private Optional<FindingKey> alertOf(Clue clue) {
    return clue.node().alerts.find(kind, clue.id()).map(NodeAlerts.Alert::key);
  }

  /** It may be that of an earlier run of the backend. */
  private Optional<FindingReport> ownFinding(NodeEvidence node, Reporter reporter) {
    return reporter
        .find(service.findingKey(kind))
        .or(() -> open.flatMap(reporter::find))
        .or(() -> reporter.find(node.findingKey(kind)));
  }

  private FindingKey keyOf(List<Harm> harms, Reporter reporter) {
    FindingKey shared = service.findingKey(kind);
    List<FindingKey> keys =
        Stream.concat(
                open.stream(), harms.stream().map(each -> each.clue().node().findingKey(kind)))
            .distinct()
            .toList();
    return keys.size() > 1 || reporter.isOpen(shared) ? shared : keys.get(0);
  }
}
