package io.meshspan.diagnosis.requests.faults;

import io.meshspan.diagnosis.changepoint.ChangeTest;
import io.meshspan.diagnosis.finding.Topic;
import io.meshspan.diagnosis.requests.graph.BadRequest;
import io.meshspan.diagnosis.requests.graph.Component;
import io.meshspan.diagnosis.requests.graph.Dependency;
import io.meshspan.diagnosis.requests.graph.Measure;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.requests.graph.TracedService;
import io.meshspan.store.node.CallTarget;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Groups the changed signals into faults. */
final class FaultFinder {
  /**
   * A queue whose message rate has grown by this factor is processing a batch, which is not a
   * fault.
   */
  private static final double BATCH = 2;

  /** One user's retries can end early a dozen times in a row. */
  private static final int MIN_INCOMPLETE = 20;

  /** Skipping calls is reported only if a smaller share of requests skipped them before. */
  private static final double RARE = 0.1;

  private final List<Signal> suspicious;
  private final Map<Signal, Component> blamed;
  private final Map<Topic, Fault> faults = new LinkedHashMap<>();

  private FaultFinder(List<Signal> suspicious, Map<Signal, Component> blamed) {
    this.blamed = blamed;
    this.suspicious = suspicious;
  }

  /**
   * Finds the faults.
   *
   * @param before the faults of the last evaluation
   */
  static List<Fault> find(List<Signal> suspicious, List<Fault> before) {
    Map<Signal, Component> blamed = new HashMap<>();
    before.forEach(fault -> fault.signals.forEach(each -> blamed.put(each, fault.culprit)));
    FaultFinder finder = new FaultFinder(suspicious, blamed);
    suspicious.stream()
        .filter(each -> each.test.isChanged() && !each.examples().isEmpty())
        .forEach(finder::add);
    finder.faults.values().removeIf(FaultFinder::isOneCallersMistake);
    return List.copyOf(finder.faults.values());
  }

  private void add(Signal signal) {
    switch (signal.measure) {
      case STALLS -> {
        if (!isMoreTraffic(signal) && !hasOneSlowPlace(signal.service)) {
          add(FaultKind.SLOW_SERVICE, signal.service, signal);
        }
      }
      case OWN_TIME -> {
        if (!isMoreTraffic(signal) && !waitsByDesign(signal)) {
          add(FaultKind.SLOW_SERVICE, signal.service, signal);
        }
      }
      case CALL_TIME -> {
        if (!isMoreTraffic(signal)) {
          Component culprit = Blame.of(signal, blamed.get(signal));
          add(
              culprit instanceof Dependency ? FaultKind.SLOW_DEPENDENCY : FaultKind.SLOW_CALLS,
              culprit,
              signal);
        }
      }
      case OWN_FAILURE -> add(FaultKind.FAILING_REQUESTS, signal.service, signal);
      case CALL_FAILURE -> addFailedCalls(signal);
      case QUEUE_WAIT -> {
        if (signal.shift().growth() < BATCH) {
          add(FaultKind.QUEUE_DELAY, signal.edge.callee, signal);
        }
      }
      case SKIPPED_CALLS -> {
        if (!isMoreTraffic(signal)
            && signal.shift().usualShare() < RARE
            && (signal.shift().badVotes() >= MIN_INCOMPLETE || callersEndEarly(signal.service))) {
          add(FaultKind.INCOMPLETE_REQUESTS, whereItEnds(signal), signal);
        }
      }
      case HARM -> {}
    }
  }

  private void add(FaultKind kind, Component culprit, Signal signal) {
    faults
        .computeIfAbsent(culprit.topic(kind.label()), any -> new Fault(kind, culprit))
        .add(signal);
  }

  /**
   * Additional heavy requests, such as a nightly batch, are not a fault while normal ones stay
   * fast.
   */
  private static boolean isMoreTraffic(Signal signal) {
    return signal.shift().isMoreTraffic()
        || Examples.most(signal.examples(), each -> each.narrowest().shift().isMoreTraffic());
  }

  /** A long poll may be recognised only after its first slow requests. */
  static boolean waitsByDesign(Signal signal) {
    return Examples.most(
        signal.examples(),
        each -> each.narrowest().operation().filter(operation -> operation.waits).isPresent());
  }

  /**
   * Returns true if the service's own time or one of its calls is slow. That is more specific than
   * a stall.
   */
  private boolean hasOneSlowPlace(TracedService service) {
    return suspicious.stream()
        .filter(each -> each.service.equals(service) && each.test.isChanged())
        .anyMatch(each -> each.measure == Measure.OWN_TIME || each.measure == Measure.CALL_TIME);
  }

  private void addFailedCalls(Signal signal) {
    Component callee = signal.edge.callee;
    if (Examples.most(signal.examples(), each -> each.outcome().isUnanswered())) {
      add(FaultKind.UNANSWERED_CALLS, Blame.of(signal, blamed.get(signal)), signal);
    } else if (callee instanceof Dependency) {
      add(FaultKind.FAILING_DEPENDENCY, callee, signal);
    } else if (!failsRequests(callee)) { // otherwise the calls did arrive, but their server spans were not joined
      add(FaultKind.UNANSWERED_CALLS, callee, signal);
    }
  }

  private boolean failsRequests(Component service) {
    return suspicious.stream()
        .filter(each -> each.measure == Measure.HARM && each.service.equals(service))
        .anyMatch(each -> Examples.most(each.examples(), bad -> bad.outcome().isFailure()));
  }

  /** If the requests of several services end after calling the same one, that one is at fault. */
  private Component whereItEnds(Signal signal) {
    Component last = Examples.mostFrequent(signal.examples(), BadRequest::blamed).get(0).blamed();
    return endingAfter(last).anyMatch(each -> !each.service.equals(signal.service))
        ? last
        : signal.service;
  }

  private boolean callersEndEarly(TracedService service) {
    return endingAfter(service).findAny().isPresent();
  }

  /** The signals of other services whose requests end early after calling this one. */
  private Stream<Signal> endingAfter(Component callee) {
    return suspicious.stream()
        .filter(each -> each.measure == Measure.SKIPPED_CALLS && !each.service.equals(callee))
        .filter(each -> each.shift().evidence() >= ChangeTest.ALARM / 3)
        .filter(each -> Examples.most(each.examples(), bad -> bad.blamed().equals(callee)));
  }

  /**
   * A database that rejects only one service's statements is healthy. If that service serves
   * requests, its own finding shows the error.
   */
  private static boolean isOneCallersMistake(Fault fault) {
    return fault.kind == FaultKind.FAILING_DEPENDENCY
        && fault.culprit instanceof Dependency dependency
        && dependency.type() == CallTarget.Type.DATABASE
        && fault.edges().size() == 1
        && fault.edges().get(0).caller.hasOperations();
  }
}
