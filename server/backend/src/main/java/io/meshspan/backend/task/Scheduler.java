package io.meshspan.backend.task;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The clocks and threads of the diagnosis. Tests override it to run on simulated time. */
public class Scheduler {
  private final Clock clock;

  public Scheduler(Clock clock) {
    this.clock = clock;
  }

  public Clock clock() {
    return clock;
  }

  /** The wall-clock time in epoch nanoseconds. */
  public long now() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant());
  }

  /** The monotonic time, for leases and intervals. */
  public long nanoTime() {
    return System.nanoTime();
  }

  public void start(RepeatingTask task) {
    task.startThread();
  }
}
