package io.meshspan.diagnosis.detect.ml;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.report.Observations.Outcome;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.Statement;
import io.meshspan.model.names.KindNames;
import java.time.Duration;

/**
 * Finds a model that is loaded for its requests: loads alternate with inferences, and take longer
 * than those. A pool that is filled before its first use does not count.
 */
final class Reloads {
  private static final int MIN_ALTERNATIONS = 5;

  /** Building a tiny model again does no harm. */
  private static final long MIN_LOAD = 5 * MILLI;

  /** A starting process may load several models that share a name. */
  private static final long MAX_WARM_UP = 5 * MINUTE;

  private final ModelReporter reporter;

  /** A name that is only a version may stand for many models, which are each warmed up once. */
  private boolean mayBeWarmUp;

  private ModelCall previous; // null before the first load
  private long inferenceNanos; // since the previous load
  private long since;
  private long alternations;
  private long loads;
  private long loadNanos;

  Reloads(ModelReporter reporter) {
    this.reporter = reporter;
    mayBeWarmUp = reporter.model().matches("v?[\\d.]+");
  }

  void onInference(ModelCall inference, long now) {
    if (inferenceNanos > 0 && !inference.isFailed()) { // it needed no load of its own
      reporter.observe(KindNames.RELOADED_MODEL, Outcome.HEALTHY, now);
    }
    inferenceNanos += Math.max(1, inference.duration());
  }

  void onLoad(ModelCall load, boolean hasParent, long now) {
    if (load.isFailed() || load.duration() < MIN_LOAD) {
      return;
    }
    if (previous != null && inferenceNanos > 0 && inferenceNanos <= previous.duration()) {
      reporter.observe(KindNames.RELOADED_MODEL, Outcome.FAULTY, now);
    }
    if (previous != null) {
      boolean isOfAnotherRequest =
          hasParent && !load.span().trace().equals(previous.span().trace());
      mayBeWarmUp &= !isOfAnotherRequest && load.start() - previous.end() <= ModelReporter.MAX_GAP;
    }
    if (previous == null
        || load.start() - previous.end() > ModelReporter.MAX_GAP
        || inferenceNanos > previous.duration()) {
      alternations = 0;
    } else if (inferenceNanos > 0 && alternations++ == 0) {
      since = load.start();
      loads = 0;
      loadNanos = 0;
    }
    previous = load;
    inferenceNanos = 0;
    loads++;
    loadNanos += load.duration();
    if (alternations >= MIN_ALTERNATIONS) {
      Statement statement =
          Sentence.RELOADED_MODEL.with(
              reporter.node(),
              reporter.model(),
              loads,
              Duration.ofNanos(load.end() - since),
              Duration.ofNanos(loadNanos / loads));
      long hintFor = mayBeWarmUp ? MAX_WARM_UP : ModelReporter.SUSTAINED;
      reporter.report(KindNames.RELOADED_MODEL, since, hintFor, load, statement, "", now);
    }
  }
}
