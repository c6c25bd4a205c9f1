package io.meshspan.backend.diagnosis;

import io.meshspan.backend.task.RepeatingTask;
import io.meshspan.backend.task.Scheduler;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A scheduler whose time passes only in {@link #advance}, which runs the tasks that are due. */
final class SimulatedTime extends Scheduler {
  private static final long START = Duration.ofSeconds(1_790_000_000L).toNanos();
  private static final long TICK = Duration.ofMillis(50).toNanos();

  private final AtomicLong now;
  private final Map<RepeatingTask, Long> dueAt = new LinkedHashMap<>();

  private final AtomicLong clockError;

  SimulatedTime() {
    this(new AtomicLong(START), new AtomicLong());
  }

  private SimulatedTime(AtomicLong now, AtomicLong clockError) {
    super(
        new Clock() {
          @Override
          public Instant instant() {
            return Instant.EPOCH.plusNanos(now.get() + clockError.get());
          }

          @Override
          public ZoneId getZone() {
            return ZoneOffset.UTC;
          }

          @Override
          public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
          }
        });
    this.now = now;
    this.clockError = clockError;
  }

  /** Sets the wall clock. {@link #nanoTime} remains the true time. */
  void stepClock(Duration step) {
    clockError.addAndGet(step.toNanos());
  }

  @Override
  public long nanoTime() {
    return now.get();
  }

  @Override
  public void start(RepeatingTask task) {
    dueAt.put(task, now.get());
  }

  void advance(Duration duration) {
    for (long end = now.get() + duration.toNanos(); now.get() < end; now.addAndGet(TICK)) {
      for (RepeatingTask task : List.copyOf(dueAt.keySet())) {
        if (!task.isClosed() && dueAt.get(task) <= now.get()) {
          dueAt.put(task, now.get() + task.runOnce().toNanos());
        }
      }
    }
  }
}
