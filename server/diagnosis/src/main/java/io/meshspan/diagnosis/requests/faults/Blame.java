package io.meshspan.diagnosis.requests.faults;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.changepoint.Tally;
import io.meshspan.diagnosis.requests.graph.Component;
import io.meshspan.diagnosis.requests.graph.Dependency;
import io.meshspan.diagnosis.requests.graph.Edge;
import io.meshspan.diagnosis.requests.graph.Measure;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.requests.graph.TracedService;
import io.meshspan.store.node.CallTarget;
import java.util.Collection;

/**
 * Decides whether the caller or the callee causes bad calls. A process that is starved or cut off
 * also has bad calls on its other edges. Without clear evidence, the callee is blamed.
 */
final class Blame {
  /** An edge with this many observations has full weight as evidence. */
  private static final double ENOUGH_VOTES = 3;

  private static final int MAX_WITNESSES = 32;
  private static final double DOUBT = 0.1;

  /** Requests that began before the change may still end well for this long. */
  private static final long OVERLAP = 2 * SECOND;

  private Blame() {}

  /**
   * Returns the caller or the callee of a signal's edge.
   *
   * @param before the component blamed so far, which is preferred; null if there is none
   */
  static Component of(Signal signal, Component before) {
    if (before != null && !signal.test.isOngoing()) {
      return before; // the other edges may have recovered first
    }
    Edge edge = signal.edge;
    Witnesses ofCaller = witnesses(edge.caller.outgoing(), signal);
    double caller = ofCaller.agreement();
    double callee = witnesses(edge.callee.incoming(), signal).agreement();
    boolean isAccused = ofCaller.agreeing() >= 0.5;
    // A caller that waits for database connections has a high own time, and delays its callers.
    if (signal.measure == Measure.CALL_TIME && edge.callee instanceof TracedService service) {
      double ownTime = agreement(edge.caller.ownTime, signal);
      isAccused |= ownTime >= 0.25;
      // These only add blame. Good times prove nothing, as a fault may delay only one direction.
      caller += Math.max(ownTime, strongest(edge.caller.incoming(), signal)) / 2;
      callee +=
          Math.max(agreement(service.ownTime, signal), strongest(service.outgoing(), signal)) / 2;
    }
    double doubt = before == null ? DOUBT : before.equals(edge.caller) ? -2 * DOUBT : 2 * DOUBT;
    return isAccused && caller > callee + doubt ? edge.caller : edge.callee;
  }

  private record Witnesses(double agreeing, double all) {
    /** Returns the share of other edges that are bad too; 0.5 if there are none. */
    double agreement() {
      return (agreeing + 0.25) / (all + 0.5);
    }
  }

  private static Witnesses witnesses(Collection<Edge> edges, Signal signal) {
    double agreeing = 0;
    double all = 0;
    for (Edge edge : edges.stream().limit(MAX_WITNESSES).toList()) {
      // A producer only hands its messages to a buffer.
      boolean isQueue =
          edge.callee instanceof Dependency callee && callee.type() == CallTarget.Type.QUEUE;
      if (!edge.equals(signal.edge) && !isQueue) {
        Signal other = signal.measure == Measure.CALL_TIME ? edge.slow : edge.failures;
        agreeing += agreement(other, signal);
        all += weight(votes(other, signal));
      }
    }
    return new Witnesses(agreeing, all);
  }

  private static double strongest(Collection<Edge> edges, Signal signal) {
    return edges.stream()
        .limit(MAX_WITNESSES)
        .mapToDouble(each -> agreement(each.slow, signal))
        .max()
        .orElse(0);
  }

  /** Returns, from 0 to 1, how far another signal has been as bad as this one since its change. */
  private static double agreement(Signal witness, Signal signal) {
    Tally votes = votes(witness, signal);
    // The lower bound keeps noise from matching a small share.
    return weight(votes) * Math.min(1, votes.share() / Math.max(0.5, signal.shift().share()));
  }

  private static Tally votes(Signal witness, Signal signal) {
    return witness.test.since(signal.shift().since() + OVERLAP);
  }

  private static double weight(Tally votes) {
    return Math.min(1, votes.votes() / ENOUGH_VOTES);
  }
}
