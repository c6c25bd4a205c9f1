package io.meshspan.agent.evidence.resource;

import static io.meshspan.api.runtime.ShortageScope.PROCESS;
import static io.meshspan.api.runtime.ShortageSign.USE;
import static io.meshspan.api.runtime.ShortageSign.WAITING;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;

/** The probes of the JVM's own resources. */
final class JvmProbes {
  private long collections = -1;
  private long lastUsed;
  private long collected;
  private long collectedBefore;

  /** Throws at the first probe whose module the runtime lacks. */
  void addTo(Consumer<Probe> table) {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      long max = pool.getUsage().getMax();
      if (pool.getName().matches(".*(Old|Tenured).*|ZHeap|Shenandoah")) {
        table.accept(heap(pool, max));
      } else if (pool.getName().equals("Metaspace")) {
        table.accept(memory("metaspace", 30, () -> (double) pool.getUsage().getCommitted(), max));
      }
    }
    var pauses = new ArrayList<>(ManagementFactory.getGarbageCollectorMXBeans());
    pauses.removeIf(each -> each.getName().endsWith("Cycles"));
    DoubleSupplier time = () -> pauses.stream().mapToLong(it -> it.getCollectionTime()).sum() / 1e3;
    table.accept(new Probe("heap", WAITING, PROCESS, 10, 0.2, time, Probe.NONE));

    var all = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    table.accept(new Probe("threads", USE, PROCESS, 10, 0.5, all::getThreadCount, Probe.NONE));
    DoubleSupplier allocated =
        () -> (double) LongStream.of(all.getThreadAllocatedBytes(all.getAllThreadIds())).sum();
    table.accept(new Probe("allocation", USE, PROCESS, 60, 100e6, allocated, Probe.NONE));

    var buffers = new ArrayList<>(ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class));
    buffers.removeIf(each -> !each.getName().equals("direct"));
    var flags = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long flag = Long.parseLong(flags.getVMOption("MaxDirectMemorySize").getValue());
    long max = flag > 0 ? flag : Runtime.getRuntime().maxMemory();
    table.accept(memory("direct_memory", 30, buffers.get(0)::getTotalCapacity, max));
  }

  private Probe heap(MemoryPoolMXBean pool, long max) {
    var collectors = new ArrayList<>(ManagementFactory.getGarbageCollectorMXBeans());
    collectors.removeIf(each -> !List.of(pool.getMemoryManagerNames()).contains(each.getName()));
    BooleanSupplier isFresh =
        () -> {
          long count = collectors.stream().mapToLong(it -> it.getCollectionCount()).sum();
          long used = pool.getUsage().getUsed();
          // Before Java 20, G1 frees regions in pauses that it does not count.
          boolean wasCollected = count != collections || used < lastUsed;
          collections = count;
          lastUsed = used;
          return wasCollected;
        };
    return new Probe(
        "heap", USE, PROCESS, 10, 0.85, () -> retained(pool), () -> (double) max, isFresh);
  }

  private static Probe memory(String name, int period, DoubleSupplier used, long max) {
    return new Probe(name, USE, PROCESS, period, 0.85, used, () -> (double) max);
  }

  /**
   * G1 cleans its old generation before that is 85 % full, but may not tell what remained. Other
   * collectors let garbage fill it, so the lower result of their last two collections counts.
   */
  private double retained(MemoryPoolMXBean pool) {
    if (pool.getName().startsWith("G1")) {
      return (double) pool.getUsage().getUsed();
    }
    long used = pool.getCollectionUsage().getUsed();
    collectedBefore = used == collected ? collectedBefore : collected;
    collected = used;
    return collectedBefore == 0 ? Double.NaN : (double) Math.min(used, collectedBefore);
  }
}
