package io.meshspan.diagnosis.detect.requests.graph;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.Consumption;
import java.util.Optional;

/**
 * An example of a slow or failed request.
 *
 * @param end in the backend's time, once a signal keeps it
 * @param label the operation or call that was measured
 * @param value the measured time; 0 for a failure
 * @param usual the median of the baseline
 * @param outcome the call's outcome, also for a request that failed because of a call
 * @param error "" if there is none
 * @param blamed where the request failed or spent most of its time
 * @param narrowest the signal of only that operation or call
 * @param consumed empty unless the request is the span of a consumer
 */
public record BadRequest(
    SpanRef span,
    long end,
    String label,
    long value,
    long usual,
    Outcome outcome,
    String error,
    GraphComponent blamed,
    Signal narrowest,
    Optional<Consumption> consumed) {

  public BadRequest(
      SpanRef span,
      long end,
      String label,
      long value,
      long usual,
      Outcome outcome,
      String error,
      GraphComponent blamed,
      Signal narrowest) {
    this(span, end, label, value, usual, outcome, error, blamed, narrowest, Optional.empty());
  }

  BadRequest with(Optional<Consumption> consumption, long spanAge) {
    return new BadRequest(
        span, end + spanAge, label, value, usual, outcome, error, blamed, narrowest, consumption);
  }
}
