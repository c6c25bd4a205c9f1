package io.meshspan.sdk.slow;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads threads with the module {@code java.base} alone. */
class ThreadReader {
  /** Frameworks put up to a hundred frames between the application and a socket. */
  static final int MAX_FRAMES = 128;

  /** A thread's state and its frames at the same moment. */
  record Dump(ThreadState state, List<StackTraceElement> frames) {}

  /** The best reader that this JVM's modules allow. */
  static ThreadReader open() {
    try {
      return ManagedThreadReader.create();
    } catch (LinkageError | RuntimeException e) {
      return new ThreadReader();
    }
  }

  static boolean isVirtual(Thread thread) {
    return thread.getClass().getName().equals("java.lang.VirtualThread");
  }

  /** Stops no thread. */
  ThreadState state(Thread thread) {
    return ThreadState.of(thread);
  }

  /** Stops only this thread since JDK 21. Empty if it has changed its state meanwhile. */
  final Optional<Dump> dump(Thread thread) {
    ThreadState before = state(thread);
    List<StackTraceElement> frames = Arrays.asList(thread.getStackTrace());
    return before.isLike(state(thread))
        ? Optional.of(new Dump(before, frames.subList(0, Math.min(MAX_FRAMES, frames.size()))))
        : Optional.empty();
  }

  /** Dumps platform threads by their IDs, in one safepoint. */
  Map<Long, Dump> dumpAll(Set<Long> ids) {
    return Map.of();
  }

  /** In nanoseconds; negative if unknown. */
  long cpuTime(Thread thread) {
    return -1;
  }

  /** Of all threads, in nanoseconds; negative if unknown. */
  long processCpuTime() {
    return -1;
  }

  /** In bytes; negative if unknown. */
  long allocated(Thread thread) {
    return -1;
  }
}
