package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.jvm.HarmFindings.Harm;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Role;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.MessageReport;
import io.meshspan.model.runtime.StallReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when two hints of a service are harm: less work, a new error, busy threads, a scarce
 * resource or abandoned requests that begin together, and last.
 */
final class WeakSigns {
  private static final String KIND = KindNames.IMPAIRED_WORK;

  /** Timeouts, full queues and a restart delay one sign against another. */
  private static final long TOGETHER = 75 * SECOND;

  /** A fault may take this long to stop the work. */
  private static final long BUILD_UP = 10 * MINUTE;

  /** The agent repeats old information only this often, so a new backend lacks it until then. */
  private static final long SLOW_PERIOD = 6 * MINUTE;

  private static final int MAX_COMPARED = 32;

  private final ServiceEvidence service;
  private final HarmFindings findings;
  private ServiceWork work = ServiceWork.of(List.of());
  private boolean isDown;

  WeakSigns(ServiceEvidence service) {
    this.service = service;
    findings = new HarmFindings(service, KIND);
  }

  /** Whether its work has stopped, together with any alert. */
  boolean isDown() {
    return isDown;
  }

  void evaluate(Collection<ServiceEvidence> all, Reporter reporter, long now) {
    List<NodeEvidence> running = service.nodes().stream().filter(it -> !it.isAway()).toList();
    List<Clue> signs = new ArrayList<>();
    for (NodeEvidence node : running) {
      node.stalls().forEach(it -> it.asSign(reporter, node.time(now)).ifPresent(signs::add));
      node.shortages.clues(reporter, node.time(now)).stream()
          .filter(it -> it.severity() == Clue.Severity.HINT)
          .forEach(signs::add);
      node.abandoned
          .clue(node, node.time(now))
          .filter(it -> it.weight().novelty() == Weight.Novelty.NEW || isAlerting(it))
          .ifPresent(signs::add);
    }
    isDown = false;
    if (signs.isEmpty() && running.stream().flatMap(NodeEvidence::fallenWork).findAny().isEmpty()) {
      findings.report(List.of(), reporter, now); // two messages are no pair
      return;
    }
    for (NodeEvidence node : service.nodes()) {
      node.messages.all().stream()
          .filter(it -> service.errors.isSign(it, all, reporter, node.time(now)))
          .forEach(it -> signs.add(it.clue(reporter, node.time(now))));
    }
    List<FindingReport> alerts = ofService(reporter.open(any -> true), reporter);
    List<Clue> compared =
        Stream.of(signs, lossesOf(running, alerts))
            .flatMap(it -> it.stream().sorted(Clue.HEAVIEST_FIRST).limit(MAX_COMPARED))
            .toList();

    Set<Clue> paired = new LinkedHashSet<>();
    for (Clue one : compared) {
      for (Clue other : compared) {
        if (areIndependent(one, other) && haveLasted(one, other, alerts, reporter, now)) {
          paired.addAll(List.of(one, other));
        }
      }
    }
    // Errors end when clients stop trying, so an outage lasts until the work is back.
    running.stream()
        .filter(it -> work.hasStopped() || it.watchedFor() < SLOW_PERIOD)
        .flatMap(NodeEvidence::fallenWork)
        .flatMap(it -> it.clue().filter(WeakSigns::isAlerting).stream())
        .forEach(paired::add);
    findings.report(harmsOf(paired, reporter), reporter, now);
  }

  private List<Clue> lossesOf(List<NodeEvidence> running, List<FindingReport> alerts) {
    work = ServiceWork.of(running);
    List<WorkRate> fallen = running.stream().flatMap(NodeEvidence::fallenWork).toList();
    for (WorkRate each : fallen) {
      long since = each.fall.since();
      boolean hasAlert =
          each.clue().filter(WeakSigns::isAlerting).isPresent()
              || alerts.stream()
                  .anyMatch(it -> it.since() > since - BUILD_UP && it.since() < since + TOGETHER);
      isDown |= hasAlert && work.hasStopped();
      each.learnUnless(hasAlert);
    }
    return fallen.stream().filter(it -> it.isLoss).flatMap(it -> it.clue().stream()).toList();
  }

  /** The alerts that concern the service, and have effects, unlike a certificate's warning. */
  private List<FindingReport> ofService(List<FindingReport> reports, Reporter reporter) {
    Set<String> names =
        service.nodes().stream().map(NodeEvidence::name).collect(Collectors.toSet());
    return reports.stream()
        .filter(it -> !it.isHint() && it.mesh().equals(service.mesh()))
        .filter(it -> hasEffects(reporter.kinds().get(it.kind())))
        .filter(
            it ->
                it.subjects().contains(new Subject.OfService(service.name()))
                    || Stream.concat(it.nodes(), it.evidence().stream().map(SpanRef::node))
                        .anyMatch(names::contains))
        .toList();
  }

  private static boolean hasEffects(FindingKind kind) {
    return kind.role() == Role.HARM || !kind.causality().causes().isEmpty();
  }

  /** Whether one sign adds to another. A pair is tried in both orders. */
  private boolean areIndependent(Clue one, Clue other) {
    boolean isOnOneNode = one.node().equals(other.node());
    if (other.source() instanceof WorkRate.Fall) {
      // A batch is followed by housekeeping, such as a merge. A day's work may look like a batch.
      boolean mayBeHousekeeping =
          other.weight().novelty() == Weight.Novelty.USUAL
              && (one.source() instanceof StallReport stall
                  ? !stall.isWholePool()
                      || stall.activity().equals(EnumValues.RUNTIME_STALL_ACTIVITY_COMPUTE)
                  : one.weight().role() == Role.LOAD);
      return !one.kind().equals(other.kind())
          && !mayBeHousekeeping
          && (isOnOneNode || work.isHalved());
    } else if (RepeatedErrors.isBadRequest(one.source())
        || RepeatedErrors.isBadRequest(other.source())) {
      return false; // only less work shows that the usual clients are refused
    } else if (other.source() instanceof AbandonedRequests) {
      return one.weight().strength() != Weight.Strength.NONE;
    } else if (one.source() instanceof StallReport stall
        && other.source() instanceof MessageReport message) {
      // A thread that retries in the background is both blocked and complaining. A busy batch
      // warns too, so a mere warning counts only if no measure could show less work.
      return isOnOneNode
          && (stall.isWholePool() || !message.thread().equals(stall.thread()))
          && (message.text().hasException() || !one.node().writes.isMeasuredAfter(NEVER));
    }
    return false;
  }

  private boolean haveLasted(
      Clue one, Clue other, List<FindingReport> alerts, Reporter reporter, long now) {
    if (isAlerting(one) && isAlerting(other)) {
      return true;
    }
    long first = Math.min(one.since(), other.since());
    long from = Math.max(one.since(), other.since());
    if (from - first > TOGETHER) {
      return false;
    }
    long time = one.node().time(now);
    from = Math.max(from, service.maintenanceOverAt(first, time));
    long lastAt = other.lastAt();
    if (!RepeatedErrors.isSingle(one.source())) {
      lastAt = Math.min(lastAt, one.lastAt());
    } else if (!work.hasStopped()) {
      return false;
    }
    // Signs that came with another alert are its evidence. An older alert must not hide them.
    long notBefore = first - 2 * TOGETHER;
    return lastAt - from >= reporter.limits(service.findingKey(KIND)).nanos(Limit.FOR)
        && !RepeatedErrors.isSingle(other.source())
        && alerts.stream().noneMatch(it -> !it.kind().equals(KIND) && it.since() > notBefore)
        && ofService(reporter.accepted(), reporter).stream()
            .noneMatch(it -> Math.abs(it.since() - first) < TOGETHER);
  }

  private static boolean isAlerting(Clue sign) {
    return sign.node().alerts.contains(KIND, sign.id());
  }

  private static List<Harm> harmsOf(Set<Clue> paired, Reporter reporter) {
    List<Clue> signs = paired.stream().sorted(Clue.HEAVIEST_FIRST).toList();
    return signs.stream()
        .map(it -> new Harm(it, NEVER, 0, any -> describe(signs, reporter), Optional.empty()))
        .toList();
  }

  /** Names the likeliest cause, and its effect. With only less work left, it keeps its sentence. */
  private static Statement describe(List<Clue> signs, Reporter reporter) {
    List<List<Clue>> groups = List.copyOf(Clue.grouped(signs.stream()));
    Clue first = signs.get(0);
    Statement cause = Clue.describe(groups.get(0));
    Sentence joined =
        first.source() instanceof MessageReport ? Sentence.AFTER_QUOTE : Sentence.BOTH;
    Optional<FindingReport> open =
        first.node().alerts.find(KIND, first.id()).flatMap(it -> reporter.find(it.key()));
    return groups.stream()
        .filter(same -> !same.get(0).kind().equals(first.kind()))
        .min(Comparator.comparing(same -> same.get(0).weight().strength()))
        .map(effect -> joined.with(cause, Clue.describe(effect)))
        .or(() -> open.map(it -> new Statement("{0}", index -> it.sentence())))
        .orElse(cause);
  }
}
