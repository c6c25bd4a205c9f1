package io.meshspan.examples;

import io.meshspan.api.ebpf.BufferType;
import io.meshspan.api.ebpf.EbpfRuntime;
import io.meshspan.sdk.MeshspanSdk;
import java.time.Instant;

public final class EbpfSpans {
  /** What your loader counted in one period. */
  record Period(Instant start, Instant end, long runs, long events, long lost) {}

  public static void main(String[] arguments) {
    Period period = new Period(Instant.now().minusSeconds(1), Instant.now(), 1_200, 300, 0);
    try (MeshspanSdk sdk = MeshspanSdk.builder().serviceName("my-node").start()) {
      var ebpf = sdk.meshspan().ebpf();
      try (var load = ebpf.programCompilation("count_syscalls", System.getProperty("os.version"))) {
        load.programType("tracepoint").runtime(EbpfRuntime.KERNEL);
      }
      // These runs are over, so the span gets their times.
      ebpf.startedAt(period.start())
          .programExecution("count_syscalls")
          .programRuns(period.runs())
          .closeAt(period.end());
      try (var read = ebpf.bufferRead(BufferType.RING, "events")) {
        read.eventsCount(period.events()).eventsLost(period.lost());
      }
    }
  }
}
