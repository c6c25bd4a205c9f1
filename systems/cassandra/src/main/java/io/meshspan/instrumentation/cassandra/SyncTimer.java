package io.meshspan.instrumentation.cassandra;

/** Times the syncs of the commit log, so that one that hangs shows before it ends. Thread-safe. */
final class SyncTimer {
  private boolean isRunning;
  private long startedAt;
  private long longestStart;
  private long longest;

  synchronized void onStart(long now) {
    isRunning = true;
    startedAt = now;
  }

  synchronized void onEnd(long now) {
    measure(now);
    isRunning = false;
  }

  /**
   * Returns the nanoseconds of the longest sync since the previous call. Only the part from {@code
   * resumedAt} to {@code now} counts, because a pause of the process prolongs a sync too.
   */
  synchronized long takeLongest(long resumedAt, long now) {
    measure(now);
    long counted = Math.min(longest, now - longestStart) - Math.max(0, resumedAt - longestStart);
    long result = longest == 0 ? 0 : Math.max(0, counted);
    longest = 0;
    return result;
  }

  private void measure(long now) {
    if (isRunning && now - startedAt > longest) {
      longestStart = startedAt;
      longest = now - startedAt;
    }
  }
}
