package io.meshspan.diagnosis.detect.requests.graph;

import io.meshspan.diagnosis.baseline.changepoint.DurationBaseline;

/** The baseline and signals of one kind of call on an edge. */
public final class CallStats {
  public final Edge edge;

  /** The caller's operation, if the call's time depends on it; else "". */
  public final String operation;

  public final String name;
  public final DurationBaseline time;
  public final Signal slow;

  /** Null if the callee is a service: without a server span, the called operation is unknown. */
  public final Signal failures;

  long usedAt;

  CallStats(Edge edge, String operation, String name, Measure measure) {
    this.edge = edge;
    this.operation = operation;
    this.name = name;
    this.time = new DurationBaseline(edge.callee instanceof TracedService);
    this.slow = new Signal(measure, edge.caller, edge, name, this);
    this.failures =
        edge.callee instanceof TracedService
            ? null
            : new Signal(Measure.CALL_FAILURE, edge.caller, edge, name, this);
  }
}
