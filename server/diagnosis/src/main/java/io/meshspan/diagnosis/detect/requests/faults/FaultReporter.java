package io.meshspan.diagnosis.detect.requests.faults;

import io.meshspan.diagnosis.detect.requests.graph.BadRequest;
import io.meshspan.diagnosis.detect.requests.graph.ClusterDirectory;
import io.meshspan.diagnosis.detect.requests.graph.GraphComponent;
import io.meshspan.diagnosis.detect.requests.graph.Measure;
import io.meshspan.diagnosis.detect.requests.graph.RequestGraph;
import io.meshspan.diagnosis.detect.requests.graph.Signal;
import io.meshspan.diagnosis.detect.requests.graph.SignalCriteria;
import io.meshspan.diagnosis.detect.requests.graph.Signals;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.model.names.KindNames;
import java.util.Comparator;
import java.util.HashMap;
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

  /** The kinds of its findings. */
  public static final List<String> KINDS =
      Stream.concat(
              Stream.of(ServiceFaultKind.values()).map(ServiceFaultKind::label),
              Stream.of(AFFECTED))
          .toList();

  private static final int MAX_FAULTS = 200;
  private static final int MAX_AFFECTED = 10;

  private final RequestGraph graph;
  private final Signals signals;
  private final SignalCriteria criteria;
  private final Reporter reporter;
  private final RequestObserver observer;
  private final FaultEdges edges;

  /** The findings of this evaluation, and of the one before. */
  private Map<FindingKey, Reported> reported = new LinkedHashMap<>();

  private Map<FindingKey, Reported> before = Map.of();

  private List<ServiceFault> faults = List.of();
  private Map<ServiceFault, Impact> impacts = Map.of();

  /**
   * A reported finding, its signals, and the key of its fault. For an affected service, that is the
   * key of the cause.
   */
  private record Reported(Detection detection, List<Signal> signals, FindingKey fault) {}

  public FaultReporter(
      RequestGraph graph,
      Signals signals,
      ClusterDirectory clusters,
      RequestObserver observer,
      Reporter reporter) {
    this.graph = graph;
    this.observer = observer;
    this.signals = signals;
    this.criteria = new SignalCriteria(graph, signals);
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
    List<FindingReport> open = openFindings().toList();
    criteria.update(open, now);
    signals.evaluate(
        open.stream()
            .filter(each -> !each.isHint())
            .flatMap(this::signalsOf)
            .collect(Collectors.toSet()),
        graph.services().size(),
        now);
    List<Signal> suspicious = signals.suspicious().toList();
    faults = FaultFinder.find(suspicious, faults, reporter::isOpen);
    before = reported;
    reported = new LinkedHashMap<>();
    impacts = new LinkedHashMap<>();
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
    for (FindingReport each : openFindings().toList()) {
      FindingKey key = each.findingKey().stable();
      Reported old = reported.containsKey(key) ? null : before.get(key);
      if (old != null && disproved.contains(old.fault())) {
        reporter.withdraw(key, each.since());
      } else if (old != null && each.isHint()) {
        reporter.answer(key, Health.recovered(now), now);
      } else if (!each.isHint()
          && !(reported.containsKey(key) && isCurrent(reported.get(key).signals(), now))) {
        reporter.answer(key, criteria.healthOf(each, now), now);
      }
    }
  }

  private Stream<FindingReport> openFindings() {
    return KINDS.stream().flatMap(kind -> reporter.open(kind).stream());
  }

  private static boolean isCurrent(List<Signal> some, long now) {
    return some.stream().anyMatch(each -> each.isCurrent(now));
  }

  /** The signals of a finding, and of the operations that its fault degrades. */
  private Stream<Signal> signalsOf(FindingReport finding) {
    FindingKey key = finding.findingKey().stable();
    return Stream.concat(
        criteria.signalsOf(finding),
        impacts.entrySet().stream()
            .filter(each -> each.getKey().findingKey().equals(key))
            .flatMap(
                each -> Stream.concat(each.getKey().signals.stream(), each.getValue().signals())));
  }

  /** Makes the present level of a fault, and of its impact, the baseline. */
  public void accept(FindingReport accepted, long now) {
    if (KINDS.contains(accepted.kind())) {
      signalsOf(accepted)
          .distinct()
          .filter(each -> each.detector.isSuspicious())
          .toList()
          .forEach(each -> signals.accept(each, now));
    }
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
            .allMatch(
                each ->
                    (each.measure == Measure.STALLS || each.measure == Measure.REGRESSION)
                        && each.detector.isChanged());
  }

  private void report(
      Map<Degradation.Symptom, List<Degradation>> degradations, double orphanShare, long now) {
    List<ServiceFault> ordered = faults.size() > MAX_FAULTS ? inTurns() : faults;
    int listed = Math.min(ordered.size(), MAX_FAULTS);
    for (ServiceFault fault : ordered.subList(0, listed)) {
      reporter.find(fault.findingKey()).ifPresent(open -> fault.setStart(open.since()));
      impacts.put(fault, new Impact(fault, degradations));
    }
    FaultCauses causes =
        new FaultCauses(impacts, fault -> observer.bottleneckOf(fault, now), orphanShare);
    for (ServiceFault fault : ordered.subList(listed, ordered.size())) {
      Confidence confidence = FaultConfidence.of(fault, new Impact(fault, degradations), causes);
      reporter.fold(detectionOf(fault, confidence, List.of()), FindingLog.HOLD, now);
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

  private static Detection detectionOf(
      ServiceFault fault, Confidence confidence, List<Criterion> toRecover) {
    return new Detection(
        fault.keyWithSubjects(),
        confidence,
        fault.start(),
        fault.spanTime(fault.lastSeen()),
        FaultText.of(fault),
        evidence(fault.main().examples()),
        toRecover);
  }

  /** Reports a fault, and returns the key of its finding. */
  private FindingKey report(ServiceFault fault, Impact impact, Confidence confidence, long now) {
    FindingKey findingKey = fault.findingKey();
    if (hasNewEvidence(findingKey, fault.spanTime(fault.lastSeen()))) {
      Signal strongest = fault.strongest();
      Stream.concat(fault.signals.stream(), impact.signals())
          .forEach(each -> each.strongest = strongest);
    }
    // A pooled signal depends on the baselines of its operations.
    List<Criterion> toRecover =
        Stream.concat(fault.examples().stream().map(BadRequest::narrowest), fault.signals.stream())
            .distinct()
            .filter(each -> !each.detector.isChanged() || fault.signals.contains(each))
            .map(criteria::of)
            .toList();
    Detection detection = detectionOf(fault, confidence, toRecover);
    report(detection, fault.signals, findingKey, now);
    if (fault.main().detector.isOngoing() && hasNewEvidence(findingKey, detection.lastSeen())) {
      reporter.annotate(findingKey, Notes.of(fault, impact, now));
    }
    return findingKey;
  }

  /**
   * Without new bad requests, repeats the previous report. The last signals of a fading fault would
   * misrepresent it. Without any requests, only a hint is repeated.
   */
  private void report(Detection detection, List<Signal> itsSignals, FindingKey fault, long now) {
    FindingKey findingKey = detection.findingKey().stable();
    Detection latest =
        hasNewEvidence(findingKey, detection.lastSeen())
            ? detection
            : before.get(findingKey).detection();
    if (isCurrent(itsSignals, now)
        || reporter.find(findingKey).filter(FindingReport::isHint).isPresent()) {
      reporter.report(latest, now);
    }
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
      long age = signal.service.spanAge();
      boolean isOfEarlierFault =
          reporter
              .find(findingKey)
              .filter(open -> open.since() + age < fault.since - FaultCauses.PROMPT)
              .isPresent();
      if (isOfEarlierFault && reporter.hasOpenCause(findingKey)) {
        continue;
      } else if (isOfEarlierFault) {
        reporter.answer(findingKey, Health.recovered(now, fault.since - age), now);
        before.remove(findingKey);
      }
      report(
          new Detection(
              findingKey,
              confidence.get(),
              Math.max(fault.since, signal.changePoint().since()) - age,
              signal.changePoint().lastBad() - age,
              Sentence.AFFECTED.with(
                  signal.service.name(),
                  degradation.cause().at().name(),
                  FaultText.degradation(degradation)),
              evidence(degradation.examples()),
              List.of(criteria.of(signal))),
          List.of(signal),
          cause,
          now);
      reporter.topology().traced(findingKey, Optional.of(cause));
      reporter.annotate(findingKey, List.of(Notes.impact(degradation)));
    }
  }
}
