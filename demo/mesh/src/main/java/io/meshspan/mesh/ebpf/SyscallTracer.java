package io.meshspan.mesh.ebpf;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ebpf.BufferReadSpan;
import io.meshspan.api.ebpf.BufferType;
import io.meshspan.api.ebpf.EbpfRuntime;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.context.ContextStorage;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Traces the system calls of this process in the kernel. Reading is not thread-safe. */
final class SyscallTracer implements AutoCloseable {
  static final String ENTER = "on_sys_enter";
  static final String EXIT = "on_sys_exit";
  static final String SYNC = "on_sync";

  private static final Logger LOG = LoggerFactory.getLogger(SyscallTracer.class);
  private static final String C_LIBRARY = "libc.so.6";
  private static final List<String> SYNC_FUNCTIONS = List.of("fdatasync", "fsync");
  private static final int LOST_SYNCS = 1;

  private final KernelObject object;
  private final List<KernelProgram> programs;
  private final KernelMap totals;
  private final SyncRing ring;
  private final RunningSpans spans;
  private final RaftLogSyncs logSyncs = new RaftLogSyncs();
  private final SyncSpans syncSpans;
  private final ProbeSpans probes =
      new ProbeSpans(C_LIBRARY + ":" + String.join("|", SYNC_FUNCTIONS), SYNC);
  private long lostBefore;

  private SyscallTracer(KernelObject object, SystemCalls names) throws EbpfUnavailableException {
    this.object = object;
    this.programs =
        List.of(
            object.program(ENTER, "raw_tracepoint"),
            object.program(EXIT, "raw_tracepoint"),
            object.program(SYNC, "kprobe")); // also the type of a uprobe's program
    this.totals = object.map("totals");
    this.ring = new SyncRing(object.map("syncs"));
    this.syncSpans = new SyncSpans(names, logSyncs);
    this.spans = new RunningSpans(object.map("running"), object.map("calls_of"), names, probes);
  }

  /**
   * Attaches the programs.
   *
   * @param object the loaded {@link ProgramObject#SYSCALLS}; closed with this tracer, or on failure
   * @throws EbpfUnavailableException if the programs cannot be attached
   */
  static SyscallTracer begin(KernelObject object) throws EbpfUnavailableException {
    try {
      SystemCalls names =
          SystemCalls.here()
              .orElseThrow(
                  () ->
                      new EbpfUnavailableException(
                          "system calls of this architecture are not supported"));
      object.map("process").putNumber(0, ProcessHandle.current().pid());
      names.configure(object.map("kinds"));
      SyscallTracer tracer = new SyscallTracer(object, names);
      object.attach(EXIT);
      object.attach(ENTER);
      tracer.attachProbes();
      return tracer;
    } catch (EbpfUnavailableException e) {
      object.close();
      throw e;
    }
  }

  /** With another C library there are no probes. */
  private void attachProbes() {
    for (String function : SYNC_FUNCTIONS) {
      try {
        object.attachToFunction(SYNC, C_LIBRARY, function);
      } catch (EbpfUnavailableException e) {
        LOG.info("no probe at {}:{}: {}", C_LIBRARY, function, e.getMessage());
      }
    }
  }

  /** Wraps a context storage, to publish the current spans to the kernel. */
  ContextStorage wrap(ContextStorage storage) {
    return new KernelContextStorage(storage, spans);
  }

  List<KernelProgram> programs() {
    return programs;
  }

  void traceTo(Meshspan meshspan) {
    probes.traceTo(meshspan);
  }

  /** See {@link Ebpf#logSyncStarts}. */
  void logSyncStarts(long index) {
    logSyncs.started(KernelThreadId.current(), System.nanoTime(), index);
  }

  /** See {@link Ebpf#logEntryApplied}. */
  void logEntryApplied(long index, TraceContext cause) {
    logSyncs.applied(index, cause);
  }

  /** Reads the ring buffer, and records a span if it was not empty. */
  List<SyncRing.Sync> readSyncs(Meshspan meshspan) {
    List<SyncRing.Sync> syncs = ring.read();
    long lost = totals.number(LOST_SYNCS);
    if (!syncs.isEmpty() || lost > lostBefore) {
      try (BufferReadSpan span = meshspan.ebpf().root().bufferRead(BufferType.RING, "syncs")) {
        span.runtime(EbpfRuntime.KERNEL).eventsCount(syncs.size()).eventsLost(lost - lostBefore);
      }
      lostBefore = lost;
      syncSpans.record(syncs, meshspan);
    }
    return syncs;
  }

  @Override
  public void close() {
    spans.close();
    ring.close();
    object.close();
  }
}
