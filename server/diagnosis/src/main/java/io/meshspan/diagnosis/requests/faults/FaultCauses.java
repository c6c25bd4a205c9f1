package io.meshspan.diagnosis.requests.faults;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.requests.graph.GraphComponent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which fault is a consequence of which. */
final class FaultCauses {
  /** A fault that begins this much later than another is independent of it. */
  private static final long REACH = 5 * MINUTE;

  /** A consequence may be seen this long before its cause. */
  private static final long LEAD = 15 * SECOND;

  private final Map<ServiceFault, Impact> impacts;
  private final Map<ServiceFault, ServiceFault> causes = new HashMap<>();

  /** Links the faults. The map must have a stable iteration order. */
  FaultCauses(Map<ServiceFault, Impact> impacts) {
    this.impacts = impacts;
    List<ServiceFault> strongestFirst =
        impacts.keySet().stream()
            .sorted(
                Comparator.comparing(
                        (ServiceFault each) -> each.kind == ServiceFaultKind.INCOMPLETE_REQUESTS)
                    .thenComparingDouble(each -> -each.evidence()))
            .toList();
    for (int i = strongestFirst.size() - 1; i >= 0; i--) {
      ServiceFault effect = strongestFirst.get(i);
      strongestFirst.stream()
          .filter(cause -> explains(cause, effect) && !root(cause).equals(effect))
          .findFirst()
          .ifPresent(cause -> causes.put(effect, cause));
    }
  }

  Optional<ServiceFault> of(ServiceFault effect) {
    return Optional.ofNullable(causes.get(effect));
  }

  /** Returns true if it causes a fault other than incomplete requests. */
  boolean hasConsequences(ServiceFault cause) {
    return causes.entrySet().stream()
        .anyMatch(
            each ->
                each.getValue().equals(cause)
                    && each.getKey().kind != ServiceFaultKind.INCOMPLETE_REQUESTS);
  }

  private ServiceFault root(ServiceFault fault) {
    return of(fault).map(this::root).orElse(fault);
  }

  static boolean fitsInTime(long causeSince, long effectSince) {
    return causeSince <= effectSince + LEAD && effectSince - causeSince <= REACH;
  }

  private boolean explains(ServiceFault cause, ServiceFault effect) {
    if (cause.equals(effect) || !cause.faulty.mesh().equals(effect.faulty.mesh())) {
      return false;
    }
    if (effect.kind == ServiceFaultKind.INCOMPLETE_REQUESTS) {
      return Math.abs(cause.since - effect.since) <= REACH && explainsSkippedCalls(cause, effect);
    }
    if (cause.kind == ServiceFaultKind.INCOMPLETE_REQUESTS
        || !fitsInTime(cause.since, effect.since)) {
      return false;
    }
    if (cause.faulty.equals(effect.faulty)) {
      return cause.kind.compareTo(effect.kind) < 0 || !fitsInTime(effect.since, cause.since);
    }
    if (effect.kind == ServiceFaultKind.QUEUE_DELAY) {
      return effect.edges().stream().anyMatch(edge -> impacts.get(cause).reaches(edge.caller));
    }
    if (isSlowItself(effect)) {
      return false;
    }
    // Latency between two processes may be due to either, so the stronger fault is the cause.
    if (cause.kind.isSlowness()
        && effect.kind.isSlowness()
        && (cause.kind == ServiceFaultKind.SLOW_CALLS
            || effect.kind != ServiceFaultKind.SLOW_SERVICE)) {
      return areNeighbours(cause, effect) && cause.evidence() > effect.evidence();
    }
    return cause.kind != ServiceFaultKind.QUEUE_DELAY && impacts.get(cause).reaches(effect.faulty);
  }

  /**
   * Returns true if the dependency itself is slow. A starved caller would delay only some of its
   * own calls.
   */
  private static boolean isSlowItself(ServiceFault fault) {
    return fault.kind == ServiceFaultKind.SLOW_DEPENDENCY
        && (fault.edges().size() > 1 || fault.main().changePoint().share() >= 0.9);
  }

  private boolean areNeighbours(ServiceFault one, ServiceFault other) {
    return impacts.get(one).reaches(other.faulty)
        || impacts.get(other).reaches(one.faulty)
        || calls(one.faulty, other.faulty)
        || calls(other.faulty, one.faulty);
  }

  /**
   * Incomplete requests are only a hint. Any nearby fault, or a hint further downstream, explains
   * them.
   */
  private boolean explainsSkippedCalls(ServiceFault cause, ServiceFault effect) {
    if (cause.kind != ServiceFaultKind.INCOMPLETE_REQUESTS) {
      return cause.faulty.equals(effect.faulty) || areNeighbours(cause, effect);
    }
    return endsAt(effect, cause)
        || (!endsAt(cause, effect)
            && areNeighbours(cause, effect)
            && cause.evidence() > effect.evidence());
  }

  private static boolean endsAt(ServiceFault skipping, ServiceFault other) {
    return BadRequests.most(skipping.examples(), each -> each.blamed().equals(other.faulty));
  }

  private static boolean calls(GraphComponent caller, GraphComponent callee) {
    return callee.incoming().stream().anyMatch(edge -> edge.caller.equals(caller));
  }
}
