package io.meshspan.sdk.inflight;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Thread names by ID, read on first use. Virtual threads are not listed. Not thread-safe. */
final class ThreadNames {
  private Map<Long, String> names = Map.of();

  /** The name; {@code #} and the ID if there is none; empty for 0. */
  String of(long thread) {
    if (thread == 0) {
      return "";
    }
    if (names.isEmpty()) {
      names = all();
    }
    return names.getOrDefault(thread, "#" + thread);
  }

  private static Map<Long, String> all() {
    ThreadGroup group = Thread.currentThread().getThreadGroup();
    while (group.getParent() != null) {
      group = group.getParent();
    }
    // With spare capacity for threads that start in the meantime.
    Thread[] threads = new Thread[2 * group.activeCount() + 16];
    group.enumerate(threads, true);
    return Arrays.stream(threads)
        .filter(Objects::nonNull)
        .collect(Collectors.toMap(Thread::getId, Thread::getName, (one, other) -> one));
  }
}
