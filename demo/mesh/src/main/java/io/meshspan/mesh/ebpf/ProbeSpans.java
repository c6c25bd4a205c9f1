package io.meshspan.mesh.ebpf;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ebpf.EbpfRuntime;
import io.meshspan.api.ebpf.ProbeTriggerSpan;
import io.meshspan.api.ebpf.ProbeType;
import io.opentelemetry.api.OpenTelemetry;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records a span when a probe is hit while another span runs: at most one per second. Thread-safe.
 */
final class ProbeSpans {
  private static final long AT_MOST_EVERY = TimeUnit.SECONDS.toNanos(1);

  private final String place;
  private final String function;
  private final AtomicLong last = new AtomicLong(System.nanoTime() - AT_MOST_EVERY);
  private volatile Meshspan meshspan = Meshspan.of(OpenTelemetry.noop());

  /**
   * @param place location of the probe
   * @param function program that runs there
   */
  ProbeSpans(String place, String function) {
    this.place = place;
    this.function = function;
  }

  void traceTo(Meshspan to) {
    meshspan = to;
  }

  /** Reports hits by the current span on this thread. */
  void hit(long times) {
    long before = last.get();
    long now = System.nanoTime();
    if (now - before < AT_MOST_EVERY || !last.compareAndSet(before, now)) {
      return;
    }
    try (ProbeTriggerSpan span = meshspan.ebpf().probeTrigger(ProbeType.UPROBE, place, function)) {
      span.runtime(EbpfRuntime.KERNEL)
          .eventsCount(times)
          .processPid(ProcessHandle.current().pid())
          .threadId(KernelThreadId.current());
    }
  }
}
