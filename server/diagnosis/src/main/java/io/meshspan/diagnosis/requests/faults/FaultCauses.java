package io.meshspan.diagnosis.requests.faults;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.requests.graph.Component;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which fault is a consequence of which. */
final class Causes {
  /** A fault that begins this much later than another is independent of it. */
  private static final long REACH = 5 * MINUTE;

  /** A consequence may be seen this long before its cause. */
  private static final long LEAD = 15 * SECOND;

  private final Map<Fault, Impact> impacts;
  private final Map<Fault, Fault> causes = new HashMap<>();

  /** Links the faults. The map must have a stable iteration order. */
  Causes(Map<Fault, Impact> impacts) {
    this.impacts = impacts;
    List<Fault> strongestFirst =
        impacts.keySet().stream()
            .sorted(
                Comparator.comparing((Fault each) -> each.kind == FaultKind.INCOMPLETE_REQUESTS)
                    .thenComparingDouble(each -> -each.evidence()))
            .toList();
    for (int i = strongestFirst.size() - 1; i >= 0; i--) {
      Fault effect = strongestFirst.get(i);
      strongestFirst.stream()
          .filter(cause -> explains(cause, effect) && !root(cause).equals(effect))
          .findFirst()
          .ifPresent(cause -> causes.put(effect, cause));
    }
  }

  Optional<Fault> of(Fault effect) {
    return Optional.ofNullable(causes.get(effect));
  }

  /** Returns true if it causes a fault other than incomplete requests. */
  boolean hasConsequences(Fault cause) {
    return causes.entrySet().stream()
        .anyMatch(
            each ->
                each.getValue().equals(cause)
                    && each.getKey().kind != FaultKind.INCOMPLETE_REQUESTS);
  }

  private Fault root(Fault fault) {
    return of(fault).map(this::root).orElse(fault);
  }

  static boolean fitsInTime(long causeSince, long effectSince) {
    return causeSince <= effectSince + LEAD && effectSince - causeSince <= REACH;
  }

  private boolean explains(Fault cause, Fault effect) {
    if (cause.equals(effect) || !cause.culprit.mesh().equals(effect.culprit.mesh())) {
      return false;
    }
    if (effect.kind == FaultKind.INCOMPLETE_REQUESTS) {
      return Math.abs(cause.since - effect.since) <= REACH && explainsSkippedCalls(cause, effect);
    }
    if (cause.kind == FaultKind.INCOMPLETE_REQUESTS || !fitsInTime(cause.since, effect.since)) {
      return false;
    }
    if (cause.culprit.equals(effect.culprit)) {
      return cause.kind.compareTo(effect.kind) < 0 || !fitsInTime(effect.since, cause.since);
    }
    if (effect.kind == FaultKind.QUEUE_DELAY) {
      return effect.edges().stream().anyMatch(edge -> impacts.get(cause).reaches(edge.caller));
    }
    if (isSlowForCertain(effect)) {
      return false;
    }
    // Latency between two processes may be due to either, so the stronger fault is the cause.
    if (cause.kind.isSlowness()
        && effect.kind.isSlowness()
        && (cause.kind == FaultKind.SLOW_CALLS || effect.kind != FaultKind.SLOW_SERVICE)) {
      return areNeighbours(cause, effect) && cause.evidence() > effect.evidence();
    }
    return cause.kind != FaultKind.QUEUE_DELAY && impacts.get(cause).reaches(effect.culprit);
  }

  /**
   * Returns true if the dependency itself is slow. A starved caller would delay only some of its
   * own calls.
   */
  private static boolean isSlowForCertain(Fault fault) {
    return fault.kind == FaultKind.SLOW_DEPENDENCY
        && (fault.edges().size() > 1 || fault.main().shift().share() >= 0.9);
  }

  private boolean areNeighbours(Fault one, Fault other) {
    return impacts.get(one).reaches(other.culprit)
        || impacts.get(other).reaches(one.culprit)
        || calls(one.culprit, other.culprit)
        || calls(other.culprit, one.culprit);
  }

  /**
   * Incomplete requests are only a hint. Any nearby fault, or a hint further downstream, explains
   * them.
   */
  private boolean explainsSkippedCalls(Fault cause, Fault effect) {
    if (cause.kind != FaultKind.INCOMPLETE_REQUESTS) {
      return cause.culprit.equals(effect.culprit) || areNeighbours(cause, effect);
    }
    return endsAt(effect, cause)
        || (!endsAt(cause, effect)
            && areNeighbours(cause, effect)
            && cause.evidence() > effect.evidence());
  }

  private static boolean endsAt(Fault skipping, Fault other) {
    return Examples.most(skipping.examples(), each -> each.blamed().equals(other.culprit));
  }

  private static boolean calls(Component caller, Component callee) {
    return callee.incoming().stream().anyMatch(edge -> edge.caller.equals(caller));
  }
}
