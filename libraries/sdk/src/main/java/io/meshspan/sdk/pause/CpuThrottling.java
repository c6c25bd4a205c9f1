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
  private long nextSearch;

  /** The last counters of the group with the limit; null without one. */
  private Counters last;

  private record Counters(Path group, long periods, long nanos) {
    /** Null if they cannot be read. */
    static Counters read(Path group) {
      String stat = "\n" + Cgroups.read(group.resolve("cpu.stat"));
      long periods = numberAfter("\nnr_throttled ", stat);
      long micros = numberAfter("\nthrottled_usec ", stat);
      long nanos =
          micros >= 0 ? MICROSECONDS.toNanos(micros) : numberAfter("\nthrottled_time ", stat);
      return periods >= 0 && nanos >= 0 ? new Counters(group, periods, nanos) : null;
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
    this.nextSearch = now;
  }

  /** Whether {@link #poll} would read the counters. */
  boolean isDue(long now) {
    return now - nextRead >= 0;
  }

  /** Like {@link #take}, but reads only now and then while there is no throttling. */
  OptionalLong poll(long now) {
    if (isDue(now)) {
      return take(now);
    }
    return last == null ? OptionalLong.empty() : OptionalLong.of(0);
  }

  /** The nanoseconds of throttling since the last reading; empty if no limit is known. */
  OptionalLong take(long now) {
    Counters before = last;
    last = before == null ? null : Counters.read(before.group);
    OptionalLong nanos =
        last == null ? OptionalLong.empty() : OptionalLong.of(throttledBetween(before, last));
    if (last == null || now - nextSearch >= 0) { // limits can be set and removed at any time
      search(now);
    }
    if (last == null) {
      nextRead = nextSearch;
    } else {
      nextRead = nanos.isPresent() && nanos.getAsLong() == 0 ? now + QUIET_INTERVAL : now;
    }
    return nanos;
  }

  private static long throttledBetween(Counters before, Counters after) {
    long nanos = after.nanos - before.nanos;
    if (nanos <= 0) {
      return 0;
    }
    // The kernel sums the time over all CPUs, but counts each period once.
    long period = periodNanos(after.group);
    long periods = Math.max(1, after.periods - before.periods);
    return period > 0 && nanos / period >= periods ? periods * period : nanos;
  }

  private void search(long now) {
    nextSearch = now + SEARCH_INTERVAL;
    for (Path group : groups) {
      if (hasLimit(group)) {
        last = last != null && last.group.equals(group) ? last : Counters.read(group);
        return;
      }
    }
    last = null;
  }

  /**
   * The counters do not tell: they are zero until the limit's first period has ended, and stay when
   * it is removed.
   */
  private static boolean hasLimit(Path group) {
    String quota = Cgroups.read(group.resolve("cpu.max")).replace(' ', '\n');
    return numberAfter("", quota) > 0
        || numberAfter("", Cgroups.read(group.resolve("cpu.cfs_quota_us"))) > 0;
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
