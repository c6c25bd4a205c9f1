package io.meshspan.diagnosis.detect.requests.faults;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.changepoint.ChangeDetector;
import io.meshspan.diagnosis.baseline.changepoint.ChangePoint;
import io.meshspan.diagnosis.detect.requests.graph.BadRequest;
import io.meshspan.diagnosis.detect.requests.graph.FeatureComparison;
import io.meshspan.diagnosis.detect.requests.graph.GraphComponent;
import io.meshspan.diagnosis.detect.requests.graph.Measure;
import io.meshspan.diagnosis.detect.requests.graph.Signal;
import io.meshspan.diagnosis.detect.requests.graph.TracedService;
import io.meshspan.diagnosis.detect.requests.graph.UntracedDependency;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.store.node.CallTarget;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups the changed signals into faults. */
final class FaultFinder {
  /**
   * A queue whose message rate has grown by this factor is processing a batch, which is not a
   * fault.
   */
  private static final double BATCH = 2;

  /** The same for a few messages, whose rate is less exact. */
  private static final double SMALL_BATCH = 6;

  /** Some producers continue one trace for hours. */
  private static final long LONGEST_JOB = 300 * SECOND;

  /** The first messages of a batch find their queue empty, and wait less than this. */
  private static final long FIRST_WAIT = 15 * SECOND;

  /** One user's retries can end early a dozen times in a row. */
  private static final int MIN_INCOMPLETE = 16;

  /** Networks and databases have hiccups below this, such as TCP's retransmissions after 200 ms. */
  static final long HICCUP = 500 * MILLI;

  /**
   * Such delays are a fault once there are this many in a row, or more among good calls, over this
   * time.
   */
  private static final int MIN_HICCUPS = 7;

  private static final long MIN_HICCUP_TIME = 20 * SECOND;

  /** Skipping calls is reported only if a smaller share of requests skipped them before. */
  private static final double RARE = 0.1;

  /** The other signals of a fault change within this time. */
  private static final long UNEXPLAINED = 30 * SECOND;

  /** Unless its server fails too, a client throws these because of its own state or code. */
  private static final Pattern OF_CALLER =
      Pattern.compile(
          "(IllegalState|IllegalArgument|NullPointer|ClassCast|RejectedExecution)Exception"
              + "|(NoClassDefFound|NoSuchMethod|OutOfMemory)Error");

  private final Set<Signal> reported = new HashSet<>();
  private final List<Signal> suspicious;
  private final Map<Signal, GraphComponent> blamed;
  private final Map<FindingKey, ServiceFault> faults = new LinkedHashMap<>();

  private FaultFinder(List<Signal> suspicious, Map<Signal, GraphComponent> blamed) {
    this.blamed = blamed;
    this.suspicious = suspicious;
  }

  /**
   * Finds the faults.
   *
   * @param before the faults of the last evaluation
   * @param isOpen whether a finding is open
   */
  static List<ServiceFault> find(
      List<Signal> suspicious, List<ServiceFault> before, Predicate<FindingKey> isOpen) {
    Map<Signal, GraphComponent> earlier = new HashMap<>();
    before.stream()
        .filter(fault -> fault.hasWitness)
        .forEach(fault -> fault.signals.forEach(each -> earlier.put(each, fault.faulty)));
    List<Signal> changed =
        suspicious.stream()
            .filter(each -> each.detector.isChanged() && !each.examples().isEmpty())
            .toList();
    Map<Signal, GraphComponent> blamed = new HashMap<>(earlier);
    blamed.keySet().removeIf(each -> each.edge != null);
    for (Measure measure : List.of(Measure.CALL_TIME, Measure.CALL_FAILURE)) {
      blamed.putAll(
          Blame.assign(changed.stream().filter(each -> each.measure == measure).toList(), earlier));
    }
    FaultFinder finder = new FaultFinder(suspicious, blamed);
    before.forEach(fault -> finder.reported.addAll(fault.signals));
    changed.forEach(finder::add);
    finder.faults.values().removeIf(FaultFinder::isCallerError);
    Set<FindingKey> known =
        before.stream().map(ServiceFault::findingKey).collect(Collectors.toSet());
    finder
        .faults
        .values()
        .removeIf(
            each ->
                !known.contains(each.findingKey())
                    && !isOpen.test(each.findingKey())
                    && (mayBeHiccups(each)
                        || isSmallBatch(each)
                        // The signals of one fault do not all recover at once.
                        || each.signals.stream().noneMatch(signal -> signal.detector.isOngoing())
                        // A restored alert has these signals, and blames another component.
                        || each.signals.stream().allMatch(signal -> signal.isResumed)));
    return List.copyOf(finder.faults.values());
  }

  private void add(Signal signal) {
    switch (signal.measure) {
      case STALLS, REGRESSION -> {
        if (!isMoreTraffic(signal) && !hasSpecificSlowdown(signal)) {
          add(ServiceFaultKind.SLOW_SERVICE, signal.service, signal);
        }
      }
      case OWN_TIME -> {
        if (!isMoreTraffic(signal) && !isLongPoll(signal)) {
          add(ServiceFaultKind.SLOW_SERVICE, signal.service, signal);
        }
      }
      case CALL_TIME -> {
        if (!isMoreTraffic(signal)) {
          GraphComponent faulty = blamed.getOrDefault(signal, signal.edge.callee);
          add(
              faulty instanceof UntracedDependency
                  ? ServiceFaultKind.SLOW_DEPENDENCY
                  : ServiceFaultKind.SLOW_CALLS,
              faulty,
              signal);
        }
      }
      case OWN_FAILURE -> add(ServiceFaultKind.FAILING_REQUESTS, signal.service, signal);
      case REFUSALS -> {
        if (signal.isAlerting || Refusals.areHarm(signal)) {
          add(ServiceFaultKind.REFUSED_REQUESTS, signal.service, signal);
        }
      }
      case PASSED_FAILURE -> {
        if (reported.contains(signal) || isUnexplained(signal)) {
          add(ServiceFaultKind.FAILING_REQUESTS, signal.service, signal);
        }
      }
      case CALL_FAILURE -> addFailedCalls(signal);
      case QUEUE_WAIT -> {
        if (signal.changePoint().growth() < BATCH
            || BadRequests.areRedeliveries(signal.examples())) {
          add(ServiceFaultKind.QUEUE_DELAY, signal.edge.callee, signal);
        }
      }
      case SKIPPED_CALLS -> {
        if (!isMoreTraffic(signal) && skipsCallsOften(signal)) {
          GraphComponent last = lastCalled(signal);
          if (!last.equals(signal.service)) {
            blamed.put(signal, last);
          }
          add(ServiceFaultKind.INCOMPLETE_REQUESTS, blamed.getOrDefault(signal, last), signal);
        }
      }
      case DEGRADATION -> {}
    }
  }

  private void add(ServiceFaultKind kind, GraphComponent faulty, Signal signal) {
    faults
        .computeIfAbsent(faulty.findingKey(kind.label()), any -> new ServiceFault(kind, faulty))
        .add(signal, faulty.equals(blamed.get(signal)));
  }

  /**
   * Additional heavy requests, such as a nightly batch, are not a fault while normal ones stay
   * fast.
   */
  private static boolean isMoreTraffic(Signal signal) {
    return signal.changePoint().isMoreTraffic()
        || BadRequests.most(
            signal.examples(), each -> each.narrowest().changePoint().isMoreTraffic());
  }

  /**
   * Whether a surge of messages in a quiet queue waits behind itself. After a consumer's outage,
   * the oldest message would come first, and the waits would fall.
   */
  private static boolean isSmallBatch(ServiceFault fault) {
    return fault.kind == ServiceFaultKind.QUEUE_DELAY
        && fault.signals.stream().allMatch(FaultFinder::isSmallBatch);
  }

  private static boolean isSmallBatch(Signal signal) {
    ChangePoint change = signal.changePoint();
    double expected =
        signal.detector.quietRate() * (double) (change.lastBad() - change.since()) / SECOND;
    BadRequest first = signal.examples().get(0);
    // A trace counts once a second, so the messages of one job hardly raise the count.
    boolean isOneJob =
        change.lastBad() - change.since() < LONGEST_JOB
            && BadRequests.most(
                signal.examples(), it -> it.span().trace().equals(first.span().trace()));
    // The first waits of a batch may be usual ones, so that its change begins late.
    boolean isRising = signal.examples().get(signal.examples().size() - 1).value() > first.value();
    return expected > 0
        && !BadRequests.areRedeliveries(signal.examples())
        && (isOneJob
            || (double) change.badObservations() >= (isRising ? BATCH : SMALL_BATCH) * expected)
        && (isRising || first.end() - first.value() > change.since() - FIRST_WAIT);
  }

  /** A long poll may be recognised only after its first slow requests. */
  static boolean isLongPoll(Signal signal) {
    return BadRequests.most(
        signal.examples(),
        each -> each.narrowest().operation().filter(operation -> operation.isLongPoll).isPresent());
  }

  /**
   * Returns true if the service's own time or one of its calls is slow. That is more specific than
   * a stall.
   */
  private boolean hasSpecificSlowdown(Signal whole) {
    return suspicious.stream()
        .filter(each -> each.service.equals(whole.service) && each.detector.isChanged())
        .filter(each -> !FaultConfidence.isTail(each))
        .filter(each -> whole.measure == Measure.STALLS || each.edge != null)
        .anyMatch(each -> each.measure == Measure.OWN_TIME || each.measure == Measure.CALL_TIME);
  }

  /**
   * Returns true for short delays without a witness, if they are few, or only lengthen the tail of
   * a link. If the callee's other callers are well, it takes twice as many. Hiccups do not pick a
   * tenant.
   */
  private static boolean mayBeHiccups(ServiceFault fault) {
    Signal main = fault.main();
    if (main.measure != Measure.CALL_TIME
        || fault.hasWitness
        || main.comparison().filter(FeatureComparison::isOneGroupOfRequests).isPresent()
        || BadRequests.delay(main.examples()) >= HICCUP) {
      return false;
    }
    if (fault.isLink()
        && main.changePoint().share() < 0.5
        && BadRequests.delay(main.examples()) < FaultConfidence.NOTICEABLE) {
      return true;
    }
    ChangePoint change = main.changePoint();
    int factor = Blame.clearsCallee(main) ? 2 : 1;
    return change.share() * (double) change.badObservations() < factor * MIN_HICCUPS
        || change.lastBad() - change.since() < factor * MIN_HICCUP_TIME;
  }

  /**
   * Requests take a known short path in runs, as when an item is sold out. So there must be more
   * than a thousand normal requests would have.
   */
  private boolean skipsCallsOften(Signal signal) {
    ChangePoint change = signal.changePoint();
    return change.usualShare() < RARE
        && (double) change.badObservations()
            >= 1_000 * change.usualShare() + (callersEndEarly(signal.service) ? 0 : MIN_INCOMPLETE);
  }

  /**
   * Whether an operation fails because of a callee whose signals do not show it, since its calls
   * are a small part of all. Those signals would name the fault better, so they get time to change.
   */
  private boolean isUnexplained(Signal signal) {
    GraphComponent callee =
        BadRequests.mostFrequent(signal.examples(), BadRequest::blamed).get(0).blamed();
    signal.isExplained |=
        suspicious.stream()
            .filter(each -> each.detector.isChanged() && each.measure.isOfFailures())
            .anyMatch(
                each ->
                    each.service.equals(callee)
                        || (each.edge != null && each.edge.callee.equals(callee)));
    ChangePoint change = signal.changePoint();
    return !signal.isExplained
        && change.course() != ChangePoint.Course.BURSTS
        && change.lastBad() - change.since() >= UNEXPLAINED;
  }

  private void addFailedCalls(Signal signal) {
    GraphComponent callee = signal.edge.callee;
    if (BadRequests.most(signal.examples(), each -> each.outcome().isUnanswered())) {
      add(
          ServiceFaultKind.UNANSWERED_CALLS,
          blamed.getOrDefault(signal, signal.edge.callee),
          signal);
    } else if (!failsRequests(callee)
        && signal.examples().stream()
            .allMatch(each -> OF_CALLER.matcher(each.error()).lookingAt())) {
      add(ServiceFaultKind.UNANSWERED_CALLS, signal.edge.caller, signal);
    } else if (callee instanceof UntracedDependency) {
      add(ServiceFaultKind.FAILING_DEPENDENCY, callee, signal);
    } else if (!failsRequests(
        callee)) { // otherwise the calls did arrive, but their server spans were not joined
      add(ServiceFaultKind.UNANSWERED_CALLS, callee, signal);
    }
  }

  private boolean failsRequests(GraphComponent service) {
    return suspicious.stream()
        .filter(each -> each.measure == Measure.DEGRADATION && each.service.equals(service))
        .anyMatch(each -> BadRequests.most(each.examples(), bad -> bad.outcome().isFailure()));
  }

  /** If the requests of several services end after calling the same one, that one is at fault. */
  private GraphComponent lastCalled(Signal signal) {
    GraphComponent last =
        BadRequests.mostFrequent(signal.examples(), BadRequest::blamed).get(0).blamed();
    return endingAfter(last).anyMatch(each -> !each.service.equals(signal.service))
        ? last
        : signal.service;
  }

  private boolean callersEndEarly(TracedService service) {
    return endingAfter(service).findAny().isPresent();
  }

  /** The signals of other services whose requests end early after calling this one. */
  private Stream<Signal> endingAfter(GraphComponent callee) {
    return suspicious.stream()
        .filter(each -> each.measure == Measure.SKIPPED_CALLS && !each.service.equals(callee))
        .filter(each -> each.changePoint().evidence() >= ChangeDetector.THRESHOLD / 3)
        .filter(each -> BadRequests.most(each.examples(), bad -> bad.blamed().equals(callee)));
  }

  /**
   * A database that rejects only one service's statements is healthy. If that service serves
   * requests, its own finding shows the error.
   */
  private static boolean isCallerError(ServiceFault fault) {
    return fault.kind == ServiceFaultKind.FAILING_DEPENDENCY
        && fault.faulty instanceof UntracedDependency dependency
        && dependency.type() == CallTarget.Type.DATABASE
        && fault.edges().size() == 1
        && fault.edges().get(0).caller.hasOperations();
  }
}
