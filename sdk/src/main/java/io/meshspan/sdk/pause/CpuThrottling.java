package io.meshspan.sdk.pause;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads how long a CPU limit has held the process back, from {@code cpu.stat} of cgroup v1 or v2.
 * The limit is that of the innermost group that has one. Not thread-safe.
 */
final class CpuThrottling {
  /** Reading costs more than all else that the detector does, so it is rare while all is well. */
  private static final long QUIET_INTERVAL = SECONDS.toNanos(1);

  private static final long SEARCH_INTERVAL = SECONDS.toNanos(30);

  private final List<Path> groups;
  private long nextRead;

  /** The last counters of the group with the limit; null without one. */
  private Counters last;

  private record Counters(Path group, long periods, long nanos) {
    /** Null if the group has no limit. */
    static Counters read(Path group) {
      String stat = "\n" + Cgroups.read(group.resolve("cpu.stat"));
      long periods = numberAfter("\nnr_throttled ", stat);
      long micros = numberAfter("\nthrottled_usec ", stat);
      long nanos =
          micros >= 0 ? MICROSECONDS.toNanos(micros) : numberAfter("\nthrottled_time ", stat);
      return numberAfter("\nnr_periods ", stat) > 0 && periods >= 0 && nanos >= 0
          ? new Counters(group, periods, nanos)
          : null;
    }
  }

  /**
   * Creates a reader.
   *
   * @param groups the directories of the process's groups, innermost first
   */
  CpuThrottling(List<Path> groups, long now) {
    this.groups = groups;
    this.nextRead = now;
  }

  /** Like {@link #take}, but reads only now and then while there is no throttling. */
  OptionalLong poll(long now) {
    if (now - nextRead >= 0) {
      return take(now);
    }
    return last == null ? OptionalLong.empty() : OptionalLong.of(0);
  }

  /** The nanoseconds of throttling since the last reading; empty if no limit is known. */
  OptionalLong take(long now) {
    Counters before = last;
    last = before == null ? search() : Counters.read(before.group);
    if (before == null || last == null) {
      nextRead = now + (last == null ? SEARCH_INTERVAL : 0);
      return OptionalLong.empty();
    }
    long nanos = last.nanos - before.nanos;
    if (nanos <= 0) {
      nextRead = now + QUIET_INTERVAL;
      return OptionalLong.of(0);
    }
    nextRead = now;
    // The kernel sums the time over all CPUs, but counts each period once.
    long period = periodNanos(last.group);
    long periods = Math.max(1, last.periods - before.periods);
    return OptionalLong.of(period > 0 && nanos / period >= periods ? periods * period : nanos);
  }

  private Counters search() {
    for (Path group : groups) {
      Counters counters = Counters.read(group);
      if (counters != null) {
        return counters;
      }
    }
    return null;
  }

  private static long periodNanos(Path group) {
    long micros = numberAfter(" ", Cgroups.read(group.resolve("cpu.max")));
    return MICROSECONDS.toNanos(
        micros > 0 ? micros : numberAfter("", Cgroups.read(group.resolve("cpu.cfs_period_us"))));
  }

  /** The number from the end of a prefix to the end of its line; -1 if there is none. */
  private static long numberAfter(String prefix, String text) {
    int at = text.indexOf(prefix);
    int end = text.indexOf('\n', at + prefix.length());
    try {
      return at < 0 || end < 0 ? -1 : Long.parseLong(text, at + prefix.length(), end, 10);
    } catch (NumberFormatException e) {
      return -1;
    }
  }
}
