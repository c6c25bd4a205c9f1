package io.meshspan.diagnosis.detect.requests.graph;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.baseline.changepoint.DurationBaseline;
import java.util.Optional;

/** The baselines and signals of one route, method or consumer of a service. */
public final class OperationStats {
  public final TracedService service;
  public final String name;
  public final DurationBaseline ownTime = new DurationBaseline();
  public final DurationBaseline totalTime = new DurationBaseline();
  public final Signal slow;
  public final Signal failures;
  public final Signal degradation;
  long usedAt;

  /** Null until a call fails one of its requests, which most operations never see. */
  private Signal passedFailures;

  private float requestsBefore;

  /** Whether its requests wait for an event, as long polls and streams do. */
  public boolean isLongPoll;

  /** How far its long requests speak against a long poll, by not ending at a round timeout. */
  public int unroundTimes;

  /** The mean number of calls of a request; NaN until the first. */
  public double usualCalls = Double.NaN;

  /** Null until one of its requests makes a call. */
  public CallPatterns patterns;

  /** When another service last called it, and when a request last had no parent. */
  public long calledAt = NEVER;

  public long enteredAt = NEVER;

  OperationStats(TracedService service, String name) {
    this.service = service;
    this.name = name;
    this.slow = new Signal(Measure.OWN_TIME, service, null, name, this);
    this.failures = new Signal(Measure.OWN_FAILURE, service, null, name);
    this.degradation = new Signal(Measure.DEGRADATION, service, null, name, this);
  }

  /** Whether its requests come from outside the traced services. */
  public boolean isEntry(long now) {
    return now - enteredAt < MINUTE || now - calledAt > 10 * MINUTE;
  }

  /** Counts a request, and returns the signal of failures that calls cause, if it has had one. */
  public Optional<Signal> passedFailures(boolean isPassedFailure) {
    if (passedFailures == null && isPassedFailure) {
      passedFailures = new Signal(Measure.PASSED_FAILURE, service, null, name);
      passedFailures.detector.resetHistory(requestsBefore, 0);
      passedFailures.detector.inheritAccepted(degradation.detector);
    }
    requestsBefore++;
    return Optional.ofNullable(passedFailures);
  }
}
