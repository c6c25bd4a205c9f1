package io.meshspan.diagnosis.requests.faults;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.changepoint.ObservationCounts;
import io.meshspan.diagnosis.requests.graph.Edge;
import io.meshspan.diagnosis.requests.graph.GraphComponent;
import io.meshspan.diagnosis.requests.graph.Measure;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.requests.graph.TracedService;
import io.meshspan.diagnosis.requests.graph.UntracedDependency;
import io.meshspan.store.node.CallTarget;
import java.util.Collection;

/**
 * Decides whether the caller or the callee causes bad calls. A process that is starved or cut off
 * also has bad calls on its other edges. Without clear evidence, the callee is blamed.
 */
final class Blame {
  /** An edge with this many observations has full weight as evidence. */
  private static final double ENOUGH_OBSERVATIONS = 3;

  private static final int MAX_EDGES = 32;
  private static final double MARGIN = 0.1;

  /** Requests that began before the change may still end well for this long. */
  private static final long OVERLAP = 2 * SECOND;

  private Blame() {}

  /**
   * Returns the caller or the callee of a signal's edge.
   *
   * @param before the component blamed so far, which is preferred; null if there is none
   */
  static GraphComponent of(Signal signal, GraphComponent before) {
    if (before != null && !signal.detector.isOngoing()) {
      return before; // the other edges may have recovered first
    }
    Edge edge = signal.edge;
    OtherEdges ofCaller = otherEdges(edge.caller.outgoing(), signal);
    double caller = ofCaller.agreement();
    double callee = otherEdges(edge.callee.incoming(), signal).agreement();
    boolean isSuspected = ofCaller.agreeing() >= 0.5;
    // A caller that waits for database connections has a high own time, and delays its callers.
    if (signal.measure == Measure.CALL_TIME && edge.callee instanceof TracedService service) {
      double ownTime = agreement(edge.caller.ownTime, signal);
      isSuspected |= ownTime >= 0.25;
      // These only add blame. Good times prove nothing, as a fault may delay only one direction.
      caller += Math.max(ownTime, strongest(edge.caller.incoming(), signal)) / 2;
      callee +=
          Math.max(agreement(service.ownTime, signal), strongest(service.outgoing(), signal)) / 2;
    }
    double margin = before == null ? MARGIN : before.equals(edge.caller) ? -2 * MARGIN : 2 * MARGIN;
    return isSuspected && caller > callee + margin ? edge.caller : edge.callee;
  }

  private record OtherEdges(double agreeing, double all) {
    /** Returns the share of other edges that are bad too; 0.5 if there are none. */
    double agreement() {
      return (agreeing + 0.25) / (all + 0.5);
    }
  }

  private static OtherEdges otherEdges(Collection<Edge> edges, Signal signal) {
    double agreeing = 0;
    double all = 0;
    for (Edge edge : edges.stream().limit(MAX_EDGES).toList()) {
      // A producer only hands its messages to a buffer.
      boolean isQueue =
          edge.callee instanceof UntracedDependency callee
              && callee.type() == CallTarget.Type.QUEUE;
      if (!edge.equals(signal.edge) && !isQueue) {
        Signal other = signal.measure == Measure.CALL_TIME ? edge.slow : edge.failures;
        agreeing += agreement(other, signal);
        all += weight(observations(other, signal));
      }
    }
    return new OtherEdges(agreeing, all);
  }

  private static double strongest(Collection<Edge> edges, Signal signal) {
    return edges.stream()
        .limit(MAX_EDGES)
        .mapToDouble(each -> agreement(each.slow, signal))
        .max()
        .orElse(0);
  }

  /** Returns, from 0 to 1, how far another signal has been as bad as this one since its change. */
  private static double agreement(Signal other, Signal signal) {
    ObservationCounts observations = observations(other, signal);
    // The lower bound keeps noise from matching a small share.
    return weight(observations)
        * Math.min(1, observations.share() / Math.max(0.5, signal.changePoint().share()));
  }

  private static ObservationCounts observations(Signal other, Signal signal) {
    return other.detector.since(signal.changePoint().since() + OVERLAP);
  }

  private static double weight(ObservationCounts observations) {
    return Math.min(1, observations.observations() / ENOUGH_OBSERVATIONS);
  }
}
