package io.meshspan.mesh.ebpf;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ebpf.EbpfRuntime;
import io.meshspan.api.ebpf.EbpfSpans;
import io.meshspan.api.ebpf.ProbeTriggerSpan;
import io.meshspan.api.ebpf.ProbeType;
import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.ebpf.SyncRing.Sync;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Records spans of disk syncs on threads without a span, in the trace of the waiting request if it
 * is known. Records the longest sync of each reading and a few other slow ones. Not thread-safe.
 */
final class SyncSpans {
  private static final String TRACEPOINT = "sys_exit";
  private static final long SLOW = TimeUnit.MILLISECONDS.toNanos(5);
  private static final int AT_MOST = 4;

  private final SystemCalls names;
  private final RaftLogSyncs logSyncs;

  SyncSpans(SystemCalls names, RaftLogSyncs logSyncs) {
    this.names = names;
    this.logSyncs = logSyncs;
  }

  private record WaitingSync(Sync sync, List<TraceContext> requests) {}

  void record(List<Sync> syncs, Meshspan meshspan) {
    List<WaitingSync> all = new ArrayList<>();
    for (Sync sync : syncs) {
      if (!sync.isInSpan()) {
        all.add(new WaitingSync(sync, logSyncs.madeDurableBy(sync.thread(), sync.begunNanos())));
      }
    }
    all.sort(Comparator.comparingLong((WaitingSync each) -> each.sync().nanos()).reversed());
    for (int i = 0; i < Math.min(AT_MOST, all.size()); i++) {
      if (i == 0 || all.get(i).sync().nanos() >= SLOW) {
        record(all.get(i), meshspan);
      }
    }
  }

  private void record(WaitingSync waiting, Meshspan meshspan) {
    Sync sync = waiting.sync();
    List<TraceContext> requests = waiting.requests();
    Instant begin = Instant.now().minusNanos(System.nanoTime() - sync.begunNanos());
    EbpfSpans start = meshspan.ebpf().detached().startedAt(begin);
    start =
        requests.isEmpty()
            ? start.root()
            : start.continuing(requests.get(0)).linkedTo(requests.subList(1, requests.size()));
    ProbeTriggerSpan span =
        start.probeTrigger(ProbeType.RAW_TRACEPOINT, TRACEPOINT, SyscallTracer.EXIT);
    span.runtime(EbpfRuntime.KERNEL)
        .eventsCount(1)
        .processPid(ProcessHandle.current().pid())
        .threadId(sync.thread())
        .syscall(names.name(sync.number()), sync.nanos(), sync.returned())
        .closeAt(begin.plusNanos(sync.nanos()));
  }
}
