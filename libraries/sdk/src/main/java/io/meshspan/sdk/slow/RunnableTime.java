package io.meshspan.sdk.slow;

import io.meshspan.api.runtime.ActivityType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The time in which a span's thread was sampled as runnable. That state does not tell whether the
 * thread got a CPU.
 *
 * @param consecutiveNanos the part between two such samples
 * @param maxCpuNanos the most CPU time that the process's usage leaves for it
 */
record RunnableTime(long nanos, long consecutiveNanos, double maxCpuNanos) {
  static final RunnableTime NONE = new RunnableTime(0, 0, 0);

  /** A shorter or smaller wait may be chance: samples that hit brief bursts of work. */
  private static final long MIN_WAIT = TimeUnit.MILLISECONDS.toNanos(100);

  private static final double MIN_WAIT_SHARE = 0.25;

  RunnableTime plus(long time, boolean wasRunnable, double cpuShare) {
    return new RunnableTime(
        nanos + time,
        consecutiveNanos + (wasRunnable ? time : 0),
        maxCpuNanos + cpuShare * (double) time);
  }

  /**
   * Shortens the activities on the CPU to the span's CPU time, which is negative if unknown. The
   * rest is a wait for a CPU if the thread stayed runnable, and is otherwise left out.
   */
  List<Activity> splitCpuWait(List<Activity> all, long cpuTime) {
    double sampled = (double) all.stream().filter(Activity::isCpu).mapToLong(Activity::nanos).sum();
    double running =
        Math.min(1, cpuTime < 0 ? maxCpuNanos / (double) nanos : (double) cpuTime / sampled);
    double waiting = (1 - running) * (double) consecutiveNanos / (double) nanos;
    List<Activity> parts = new ArrayList<>();
    for (Activity each : all) {
      parts.add(each.isCpu() ? each.part(ActivityType.CPU, running) : each);
      if (each.isCpu() && waiting >= MIN_WAIT_SHARE && waiting * sampled >= MIN_WAIT) {
        parts.add(each.part(ActivityType.NO_CPU, waiting));
      }
    }
    return parts;
  }
}
