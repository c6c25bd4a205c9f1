package io.meshspan.sdk.slow;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads platform threads through the JVM's bean, which knows locks' owners and resource usage. */
final class ManagedThreadReader extends ThreadReader {
  private final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  private ManagedThreadReader() {}

  /** Throws if the bean is missing, or a security manager forbids its use. */
  static ThreadReader create() {
    ThreadReader reader = new ManagedThreadReader();
    var unused = reader.state(Thread.currentThread());
    return reader;
  }

  @Override
  ThreadState state(Thread thread) {
    // The bean would search all platform threads for a virtual one in vain.
    ThreadInfo info = isVirtual(thread) ? null : bean.getThreadInfo(thread.getId(), 0);
    return info == null ? super.state(thread) : stateOf(info);
  }

  private static ThreadState stateOf(ThreadInfo info) {
    return ThreadState.of(
            info.getThreadState(), info.isInNative(), Objects.toString(info.getLockName(), ""))
        .ownedBy(info.getLockOwnerId(), info.getLockOwnerName());
  }

  @Override
  Map<Long, Dump> dumpAll(Set<Long> ids) {
    Map<Long, Dump> dumps = new HashMap<>();
    long[] all = ids.stream().mapToLong(Long::longValue).toArray();
    for (ThreadInfo info : bean.getThreadInfo(all, MAX_FRAMES)) {
      if (info != null) {
        dumps.put(info.getThreadId(), new Dump(stateOf(info), Arrays.asList(info.getStackTrace())));
      }
    }
    return dumps;
  }

  @Override
  long cpuTime(Thread thread) {
    return bean.isThreadCpuTimeSupported() && !isVirtual(thread)
        ? bean.getThreadCpuTime(thread.getId())
        : -1;
  }

  @Override
  long processCpuTime() {
    return system.getProcessCpuTime();
  }

  @Override
  long allocated(Thread thread) {
    return bean.isThreadAllocatedMemorySupported() && !isVirtual(thread)
        ? bean.getThreadAllocatedBytes(thread.getId())
        : -1;
  }
}
