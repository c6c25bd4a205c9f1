package io.meshspan.diagnosis.requests.faults;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.changepoint.ChangeDetector;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.requests.graph.TracedService;

/** Computes the confidence of a finding about a service. */
final class FaultConfidence {
  /** A fault that lasts this long is more than a database restart or a load spike. */
  private static final long LASTING = 30 * SECOND;

  /** A deployment may leave a service without a replica for about a minute. */
  private static final long LASTING_UNANSWERED = 90 * SECOND;

  /** A shorter delay is only a hint, unless whole requests are slow. */
  private static final long NOTICEABLE = 200 * MILLI;

  private FaultConfidence() {}

  /**
   * A fault is very likely if it lasts and has strong evidence. A slowdown must also affect whole
   * requests.
   */
  static Confidence of(ServiceFault fault, Impact impact, FaultCauses causes) {
    if (fault.kind == ServiceFaultKind.INCOMPLETE_REQUESTS
        || (fault.kind.isSlowness()
            && !impact.affectsRequests()
            && !causes.hasConsequences(fault)
            && BadRequests.typical(fault.main().examples()).value() < NOTICEABLE)) {
      return Confidence.POSSIBLE;
    }
    boolean mayBeDeployed =
        fault.kind == ServiceFaultKind.UNANSWERED_CALLS && fault.faulty instanceof TracedService;
    return fault.lastSeen() - fault.since >= (mayBeDeployed ? LASTING_UNANSWERED : LASTING)
            && fault.evidence() >= 2 * ChangeDetector.THRESHOLD
            && (!fault.kind.isSlowness() || impact.affectsRequests())
        ? Confidence.VERY_LIKELY
        : Confidence.LIKELY;
  }
}
