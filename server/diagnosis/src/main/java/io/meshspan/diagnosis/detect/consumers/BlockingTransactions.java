package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.Place;
import io.meshspan.model.consumers.LogStatus;
import io.meshspan.model.consumers.OpenTransaction;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reports {@code open-transaction} for the transactions of one cluster at which groups are stuck.
 */
final class BlockingTransactions {
  private static final int MAX_KEPT = 1_000;
  private static final long CURRENT = MINUTE;

  private record Report(OpenTransaction transaction, SpanRef ref) {}

  private final MeshId mesh;
  private final Reporter reporter;
  private final Map<String, Report> byId = new HashMap<>();

  BlockingTransactions(MeshId mesh, Reporter reporter) {
    this.mesh = mesh;
    this.reporter = reporter;
  }

  void add(OpenTransaction transaction, SpanRef ref) {
    byId.values().removeIf(each -> transaction.at() - each.transaction().at() > CURRENT);
    if (!transaction.id().isEmpty()
        && (byId.containsKey(transaction.id()) || reporter.admits(byId.size(), MAX_KEPT))) {
      // The first span stays the evidence.
      byId.merge(
          transaction.id(),
          new Report(transaction, ref),
          (old, next) ->
              new Report(
                  transaction,
                  old.transaction().ageNanos() < transaction.ageNanos() ? old.ref() : ref));
    }
  }

  /** A transaction is open while the stable offset of a partition that it blocks stays. */
  void onLogStatus(List<LogStatus> logs, long now) {
    for (FindingReport open : reporter.open(KindNames.OPEN_TRANSACTION)) {
      if (open.mesh().equals(mesh)) {
        Stream<Health> parts = logs.stream().flatMap(log -> healthOf(open, log, now));
        reporter.answer(open.findingKey(), Health.ofAll(parts), now);
      }
    }
  }

  private static Stream<Health> healthOf(FindingReport open, LogStatus log, long now) {
    Health ifBlocked = open.isHint() ? Health.UNKNOWN : Health.FAULTY;
    return open.criteria().stream()
        .filter(it -> it.name().equals(log.partition()))
        .map(it -> log.stable() == it.number() ? ifBlocked : Health.recovered(now));
  }

  /** Reports the transaction that holds up a stuck group, and returns whether there is one. */
  boolean report(Detection stuck, List<PartitionProgress> partitions, long now) {
    List<String> blocked =
        partitions.stream()
            .filter(PartitionProgress::isBlocked)
            .map(each -> each.lag().partition())
            .toList();
    if (blocked.isEmpty()) {
      return false;
    }
    List<Criterion> criteria =
        partitions.stream()
            .filter(PartitionProgress::isBlocked)
            .map(PartitionProgress::lag)
            .map(it -> Criterion.of("", it.partition(), it.log().orElseThrow().stable()))
            .toList();
    Detection detection =
        byId.values().stream()
            .filter(
                each ->
                    stuck.lastSeen() - each.transaction().at() <= CURRENT
                        && !Collections.disjoint(each.transaction().partitions(), blocked))
            .min(
                Comparator.comparingLong(
                    each -> each.transaction().at() - each.transaction().ageNanos()))
            .map(each -> named(each, stuck, blocked))
            .orElseGet(
                () ->
                    new Detection(
                        keyOf(new Subject.OfTopic(LogStatus.topicOf(blocked.get(0)))),
                        stuck.confidence(),
                        stuck.since(),
                        stuck.lastSeen(),
                        Sentence.UNKNOWN_TRANSACTION.with(blocked),
                        stuck.evidence()));
    reporter.report(detection.with(criteria), CURRENT, now);
    reporter.topology().dependsOn(stuck.findingKey(), Place.of(detection.findingKey()));
    return true;
  }

  private Detection named(Report report, Detection stuck, List<String> blocked) {
    OpenTransaction open = report.transaction();
    long left = open.timeoutNanos() - open.ageNanos();
    return new Detection(
        keyOf(new Subject.OfTransaction(open.id())),
        stuck.confidence() == Confidence.POSSIBLE ? Confidence.POSSIBLE : Confidence.CERTAIN,
        open.at() - open.ageNanos(),
        stuck.lastSeen(),
        Sentence.OPEN_TRANSACTION.with(
            open.id(),
            Duration.ofNanos(open.ageNanos()),
            blocked,
            left > 0 ? Sentence.TIMES_OUT_IN.with(Duration.ofNanos(left)) : ""),
        List.of(report.ref()));
  }

  private FindingKey keyOf(Subject subject) {
    return FindingKey.of(mesh, KindNames.OPEN_TRANSACTION, subject);
  }
}
