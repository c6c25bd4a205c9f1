package io.meshspan.diagnosis.detect.ml;

import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.KindNames;

/** Finds inferences that fail only for inputs which are larger than any that succeeded. */
final class OversizedInputs {
  /** A failure with another cause can hit the largest input by chance. */
  private static final int MIN_FAILURES = 3;

  private final ModelReporter reporter;
  private long largestSuccess;
  private long smallestFailure;
  private long failures;
  private long since;
  private long lastFailure;

  /** Whether an input of a proven size has failed, and none has succeeded since. */
  private boolean failsAtAnySize;

  OversizedInputs(ModelReporter reporter) {
    this.reporter = reporter;
  }

  void onInference(ModelCall call, long size, long now) {
    if (!call.isFailed() || size > largestSuccess) {
      reporter.observe(
          KindNames.OVERSIZED_INPUT, call.isFailed() ? Outcome.FAULTY : Outcome.HEALTHY, now);
    }
    if (!call.isFailed()) {
      largestSuccess = Math.max(largestSuccess, size);
      failsAtAnySize = false;
    } else if (size <= largestSuccess) {
      failsAtAnySize = true;
      failures = 0;
    } else if (largestSuccess > 0 && !failsAtAnySize) {
      onLargeFailure(call, size, now);
    }
  }

  private void onLargeFailure(ModelCall call, long size, long now) {
    if (failures == 0
        || smallestFailure <= largestSuccess
        || call.start() - lastFailure > ModelReporter.MAX_GAP) {
      failures = 0;
      since = call.start();
      smallestFailure = size;
    }
    lastFailure = call.end();
    smallestFailure = Math.min(smallestFailure, size);
    if (++failures >= MIN_FAILURES) {
      Statement statement =
          Sentence.OVERSIZED_INPUT.with(
              reporter.node(), reporter.model(), failures, smallestFailure, largestSuccess);
      reporter.report(
          KindNames.OVERSIZED_INPUT, since, ModelReporter.SUSTAINED, call, statement, "", now);
    }
  }
}
