package io.meshspan.diagnosis.detect.requests.faults;

import io.meshspan.diagnosis.detect.requests.graph.BadRequest;
import io.meshspan.diagnosis.detect.requests.graph.ClusterDirectory;
import io.meshspan.diagnosis.detect.requests.graph.GraphComponent;
import io.meshspan.diagnosis.detect.requests.graph.Measure;
import io.meshspan.diagnosis.detect.requests.graph.Signal;
import io.meshspan.diagnosis.detect.requests.graph.Signals;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.model.names.KindNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the faults of services as findings, and tells the topology how they are connected. */
public final class FaultReporter {
  private static final String AFFECTED = KindNames.AFFECTED_SERVICE;

  private static final int MAX_FAULTS = 200;
  private static final int MAX_AFFECTED = 10;

  private final Signals signals;
  private final Reporter reporter;
  private final RequestObserver observer;
  private final FaultEdges edges;

  /** The findings of this evaluation, and of the one before. */
  private Map<FindingKey, Reported> reported = new LinkedHashMap<>();

  private Map<FindingKey, Reported> before = Map.of();

  private List<ServiceFault> faults = List.of();

  /**
   * A reported finding, its signals, and the key of its fault. For an affected service, that is the
   * key of the cause.
   */
  private record Reported(Detection detection, List<Signal> signals, FindingKey fault) {}

  public FaultReporter(
      Signals signals, ClusterDirectory clusters, RequestObserver observer, Reporter reporter) {
    this.observer = observer;
    this.signals = signals;
    this.reporter = reporter;
    this.edges = new FaultEdges(reporter.topology(), clusters);
  }

  public boolean hasFaults() {
    return !faults.isEmpty();
  }

  /**
   * Reports, continues and ends findings.
   *
   * @param orphanShare the share of spans whose parent is missing
   */
  public void evaluate(double orphanShare, long now) {
    Set<Signal> newNormals = new HashSet<>();
    signals.evaluate(now, newNormals::add);
    List<Signal> suspicious = signals.suspicious().toList();
    faults = FaultFinder.find(suspicious, faults);
    before = reported;
    reported = new LinkedHashMap<>();
    observer.onFaults(Map.of());
    continueUnderNewBlame();
    if (!faults.isEmpty()) {
      report(Degradation.byCause(suspicious), orphanShare, now);
    }
    Set<FindingKey> disproved =
        before.values().stream()
            .filter(each -> !reported.containsKey(each.fault()) && isDisproved(each))
            .map(Reported::fault)
            .collect(Collectors.toSet());
    before.forEach(
        (findingKey, old) -> {
          if (reported.containsKey(findingKey)) {
            return;
          }
          if (disproved.contains(old.fault())) {
            reporter
                .find(findingKey)
                .ifPresent(open -> reporter.withdraw(findingKey, open.since()));
          } else {
            end(findingKey, old.signals().stream().anyMatch(newNormals::contains), now);
          }
        });
  }

  /** A finding whose blame has moved to another component keeps its incident and its alert. */
  private void continueUnderNewBlame() {
    Set<FindingKey> current =
        faults.stream().map(ServiceFault::findingKey).collect(Collectors.toSet());
    before.forEach(
        (key, old) -> {
          if (key.equals(old.fault()) && !current.contains(key)) {
            faults.stream()
                .filter(each -> each.signals.contains(old.signals().get(0)))
                .findFirst()
                .ifPresent(each -> reporter.widen(key, each.findingKey()));
          }
        });
  }

  /**
   * Returns true if another component is now blamed, the operation is a long poll, or a more
   * specific fault explains a stall.
   */
  private boolean isDisproved(Reported old) {
    return faults.stream()
            .anyMatch(
                each ->
                    !each.findingKey().equals(old.fault())
                        && each.signals.contains(old.signals().get(0)))
        || old.signals().stream().allMatch(FaultFinder::isLongPoll)
        || old.signals().stream()
            .allMatch(each -> each.measure == Measure.STALLS && each.detector.isChanged());
  }

  private void end(FindingKey findingKey, boolean isNewNormal, long now) {
    reporter
        .find(findingKey)
        .filter(open -> isNewNormal)
        .ifPresent(
            open -> {
              String text = Sentence.NEW_NORMAL.with(Duration.ofNanos(now - open.since())).text();
              reporter.annotate(
                  findingKey,
                  Stream.concat(open.notes().stream(), Stream.of(new Note(Note.Type.ENDING, text)))
                      .toList());
            });
    reporter.expire(findingKey);
  }

  private void report(
      Map<Degradation.Symptom, List<Degradation>> degradations, double orphanShare, long now) {
    Map<ServiceFault, Impact> impacts = new LinkedHashMap<>();
    List<ServiceFault> ordered = faults.size() > MAX_FAULTS ? inTurns() : faults;
    int listed = Math.min(ordered.size(), MAX_FAULTS);
    for (ServiceFault fault : ordered.subList(0, listed)) {
      reporter.find(fault.findingKey()).ifPresent(open -> fault.since = open.since());
      impacts.put(fault, new Impact(fault, degradations));
    }
    FaultCauses causes =
        new FaultCauses(impacts, fault -> observer.bottleneckOf(fault, now), orphanShare);
    for (ServiceFault fault : ordered.subList(listed, ordered.size())) {
      Confidence confidence = FaultConfidence.of(fault, new Impact(fault, degradations), causes);
      reporter.fold(detectionOf(fault, confidence), FindingLog.HOLD, now);
    }
    Map<ServiceFault, FindingKey> findingKeys = new LinkedHashMap<>();
    impacts.forEach(
        (fault, impact) -> {
          // Incomplete requests add nothing if their cause is known.
          boolean isNeedless =
              fault.kind == ServiceFaultKind.INCOMPLETE_REQUESTS
                  && causes.of(fault).isPresent()
                  && !reporter.isOpen(fault.findingKey());
          if (!isNeedless) {
            findingKeys.put(
                fault, report(fault, impact, FaultConfidence.of(fault, impact, causes), now));
          }
        });
    findingKeys.forEach(
        (fault, findingKey) -> {
          reporter.topology().traced(findingKey, causes.of(fault).map(findingKeys::get));
          edges.declare(fault, impacts.get(fault));
        });
    observer.onFaults(findingKeys);

    Set<GraphComponent> faultyComponents =
        findingKeys.keySet().stream()
            .filter(each -> each.kind != ServiceFaultKind.INCOMPLETE_REQUESTS)
            .map(each -> each.faulty)
            .collect(Collectors.toSet());
    findingKeys.forEach(
        (fault, findingKey) ->
            reportAffected(fault, findingKey, impacts.get(fault), faultyComponents, now));
  }

  /** Orders the faults so that meshes and kinds take turns. Hints come last. */
  private List<ServiceFault> inTurns() {
    Map<List<Object>, Integer> counts = new HashMap<>();
    Map<ServiceFault, Integer> turns = new HashMap<>();
    List<ServiceFault> openFirst =
        faults.stream()
            .sorted(Comparator.comparing(each -> !reporter.isOpen(each.findingKey())))
            .toList();
    for (ServiceFault each : openFirst) {
      turns.put(each, counts.merge(List.of(each.faulty.mesh(), each.kind), 1, Integer::sum));
    }
    return faults.stream()
        .sorted(
            Comparator.comparing(
                    (ServiceFault each) -> each.kind == ServiceFaultKind.INCOMPLETE_REQUESTS)
                .thenComparingInt(turns::get))
        .toList();
  }

  private static Detection detectionOf(ServiceFault fault, Confidence confidence) {
    return new Detection(
        fault.keyWithSubjects(),
        confidence,
        fault.since,
        fault.lastSeen(),
        FaultText.of(fault),
        evidence(fault.main().examples()));
  }

  /** Reports a fault, and returns the key of its finding. */
  private FindingKey report(ServiceFault fault, Impact impact, Confidence confidence, long now) {
    FindingKey findingKey = fault.findingKey();
    report(detectionOf(fault, confidence), fault.signals, findingKey, now);
    if (fault.main().detector.isOngoing() && hasNewEvidence(findingKey, fault.lastSeen())) {
      reporter.annotate(findingKey, Notes.of(fault, impact, now));
    }
    return findingKey;
  }

  /**
   * Without new bad requests, repeats the previous report. The last signals of a fading fault would
   * misrepresent it.
   */
  private void report(Detection detection, List<Signal> itsSignals, FindingKey fault, long now) {
    FindingKey findingKey = detection.findingKey().stable();
    Detection latest =
        hasNewEvidence(findingKey, detection.lastSeen())
            ? detection
            : before.get(findingKey).detection();
    reporter.report(latest, now);
    reported.put(findingKey, new Reported(latest, itsSignals, fault));
  }

  private boolean hasNewEvidence(FindingKey findingKey, long lastSeen) {
    return !before.containsKey(findingKey)
        || lastSeen > before.get(findingKey).detection().lastSeen();
  }

  /** Returns the most typical examples first, since the earliest may be bad by chance. */
  private static List<SpanRef> evidence(List<BadRequest> examples) {
    long typical = BadRequests.typical(examples).value();
    return examples.stream()
        .sorted(Comparator.comparingLong(each -> Math.abs(each.value() - typical)))
        .map(BadRequest::span)
        .toList();
  }

  private void reportAffected(
      ServiceFault fault,
      FindingKey cause,
      Impact impact,
      Set<GraphComponent> faultyComponents,
      long now) {
    Optional<Confidence> confidence = reporter.find(cause).map(FindingReport::confidence);
    List<Degradation> degradations =
        impact.worstOfEachService().stream()
            .filter(each -> !faultyComponents.contains(each.signal().service))
            .filter(each -> each.signal().service.mesh().equals(cause.mesh()))
            .filter(each -> !reported.containsKey(each.signal().service.findingKey(AFFECTED)))
            .limit(confidence.isPresent() ? MAX_AFFECTED : 0)
            .toList();
    for (Degradation degradation : degradations) {
      Signal signal = degradation.signal();
      FindingKey findingKey = signal.service.findingKey(AFFECTED);
      if (reporter
          .find(findingKey)
          .filter(open -> open.since() < fault.since - FaultCauses.PROMPT)
          .isPresent()) {
        reporter.end(findingKey, fault.since); // an earlier fault has caused that finding
        before.remove(findingKey);
      }
      report(
          new Detection(
              findingKey,
              confidence.get(),
              Math.max(fault.since, signal.changePoint().since()),
              signal.changePoint().lastBad(),
              Sentence.AFFECTED.with(
                  signal.service.name(),
                  degradation.cause().at().name(),
                  FaultText.degradation(degradation)),
              evidence(degradation.examples())),
          List.of(signal),
          cause,
          now);
      reporter.topology().traced(findingKey, Optional.of(cause));
      reporter.annotate(findingKey, List.of(Notes.impact(degradation)));
    }
  }
}
