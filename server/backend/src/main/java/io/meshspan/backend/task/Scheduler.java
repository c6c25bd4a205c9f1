package io.meshspan.backend.diagnosis;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The clocks and threads of the diagnosis. Tests override it to run on simulated time. */
class Scheduler {
  private final Clock clock;

  Scheduler(Clock clock) {
    this.clock = clock;
  }

  Clock clock() {
    return clock;
  }

  /** The wall-clock time in epoch nanoseconds. */
  long now() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }

  /** The monotonic time, for leases and intervals. */
  long nanoTime() {
    return System.nanoTime();
  }

  void start(RepeatingTask task) {
    task.startThread();
  }
}
