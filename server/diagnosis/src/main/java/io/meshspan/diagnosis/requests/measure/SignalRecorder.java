package io.meshspan.diagnosis.requests.measure;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.changepoint.Baseline;
import io.meshspan.diagnosis.changepoint.Vote;
import io.meshspan.diagnosis.requests.graph.BadRequest;
import io.meshspan.diagnosis.requests.graph.Signal;
import io.meshspan.diagnosis.requests.graph.Signals;
import java.util.function.Supplier;

/**
 * Turns durations and failures into observations, and decides which durations enter the baseline.
 */
final class Voter {
  /** For this long, all durations of a new operation or call enter its baseline. */
  private static final long LEARNING = 45 * SECOND;

  /**
   * For this long after a change has become the new normal, a slow operation resets its baseline.
   */
  private static final long ADOPTING = 10 * MINUTE;

  private final Signals signals;

  /**
   * One measured duration.
   *
   * @param margin the minimum excess over the baseline that counts as slow
   * @param isWarm false if a process that has just started is involved
   */
  record Timing(long value, long start, long end, long margin, boolean isWarm) {}

  Voter(Signals signals) {
    this.signals = signals;
  }

  /**
   * Compares a duration with its baseline.
   *
   * @param pooled the signal of the whole service or edge; null if there is none
   * @return whether it was recorded as slow
   */
  boolean time(
      Request request,
      Timing timing,
      Baseline baseline,
      Signal narrow,
      Signal pooled,
      Supplier<BadRequest> example,
      long now) {
    boolean isSlow = baseline.isSlow(timing.value(), timing.margin());
    long adoptedAt = Math.max(narrow.adoptedAt(), pooled == null ? NEVER : pooled.adoptedAt());
    if (isSlow && now - adoptedAt < ADOPTING && baseline.createdAt() < adoptedAt) {
      baseline.reset();
      narrow.test.assumePast(0, 0);
      isSlow = false;
    }
    Vote vote = request.vote(isSlow, timing.start(), timing.end(), narrow.test.usualShare());
    if (!baseline.isKnown() || now - baseline.createdAt() < LEARNING) {
      baseline.learn(timing.value(), now);
      narrow.test.addToPast(vote);
      if (pooled != null) {
        pooled.test.addToPast(vote);
      }
      return false;
    }
    if (!isSlow || timing.isWarm()) {
      vote(
          request,
          baseline.isExtreme(timing.value(), timing.margin()) ? vote.asExtreme() : vote,
          narrow,
          pooled,
          example);
      if (!isSlow
          || !(narrow.test.isSuspicious() || (pooled != null && pooled.test.isSuspicious()))) {
        baseline.learn(timing.value(), now);
      }
    }
    if (isSlow && !timing.isWarm()) {
      request.process.onSlowWhileCold(vote.start());
    }
    return isSlow && timing.isWarm();
  }

  /**
   * Adds an observation to the signal of an operation or call, and to {@code pooled} unless that is
   * null.
   */
  void vote(
      Request request, Vote vote, Signal narrow, Signal pooled, Supplier<BadRequest> example) {
    signals.vote(narrow, vote, request.span, request.process, example);
    if (pooled != null) {
      signals.vote(pooled, vote, request.span, request.process, example);
    }
  }
}
