package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.backend.task.Scheduler;

/** Detects steps of the wall clock, by comparing it with the monotonic clock. Not thread-safe. */
final class ClockSteps {
  /** The rules tolerate this much, as they do a batch that is late. */
  private static final long MIN_STEP = 2 * SECOND;

  private final Scheduler scheduler;
  private long offset;

  /**
   * A reading of the wall clock.
   *
   * @param step how far it was set since the previous reading; 0 if not noticeably
   */
  record Reading(long now, long step) {}

  ClockSteps(Scheduler scheduler) {
    this.scheduler = scheduler;
    this.offset = scheduler.now() - scheduler.nanoTime();
  }

  Reading read() {
    long before = scheduler.nanoTime();
    long now = scheduler.now();
    // A GC pause between the two readings would look like a step.
    if (scheduler.nanoTime() - before > MIN_STEP / 2) {
      return read();
    }
    long step = now - before - offset;
    offset += step;
    return new Reading(now, Math.abs(step) < MIN_STEP ? 0 : step);
  }
}
