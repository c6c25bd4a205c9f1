package io.meshspan.agent.evidence.guard;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/** The clock, and what the current thread has used so far. What the JVM cannot tell is constant. */
public class ThreadUsage {
  private final boolean hasBean = ModuleLayer.boot().findModule("java.management").isPresent();
  private final boolean hasExtension = ModuleLayer.boot().findModule("jdk.management").isPresent();

  /** A process that never calls application code does not load the management classes. */
  private static final class Lazy {
    static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();
  }

  public long nanoTime() {
    return System.nanoTime();
  }

  /** The time, if the JVM does not measure processor time. */
  public long cpuNanos() {
    long nanos =
        hasBean && Lazy.BEAN.isCurrentThreadCpuTimeSupported()
            ? Lazy.BEAN.getCurrentThreadCpuTime()
            : -1;
    return nanos < 0 ? nanoTime() : nanos;
  }

  public long allocatedBytes() {
    return hasExtension
            && Lazy.BEAN instanceof com.sun.management.ThreadMXBean extension
            && extension.isThreadAllocatedMemorySupported()
        ? extension.getCurrentThreadAllocatedBytes()
        : 0;
  }

  /** How often the thread has slept, parked or waited for a monitor. */
  public long waits() {
    try {
      ThreadInfo info = hasBean ? Lazy.BEAN.getThreadInfo(Thread.currentThread().getId()) : null;
      return info == null ? 0 : info.getBlockedCount() + info.getWaitedCount();
    } catch (SecurityException e) {
      return 0;
    }
  }
}
