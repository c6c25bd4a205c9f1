package io.meshspan.mesh.ebpf;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ebpf.EbpfRuntime;
import io.meshspan.api.ebpf.ProgramCompilationSpan;
import io.meshspan.api.ebpf.ProgramExecutionSpan;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.ContextStorage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The eBPF programs of a node, in the kernel or in an interpreter.
 *
 * <pre>{@code
 * Ebpf ebpf = Ebpf.start(EbpfMode.AUTO);       // before the first use of OpenTelemetry's context
 * ebpf.traceTo(meshspan);
 * if (ebpf.allows(bytes, hop, isBulk)) { … }   // for each message
 * ebpf.report();                               // every few seconds
 * }</pre>
 *
 * <p>Thread-safe, except that {@link #report} must not run concurrently with itself or {@link
 * #close}.
 */
public final class Ebpf implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Ebpf.class);
  private static final String POLICY = "message_policy";
  private static final int TYPE_OTHER = 0;
  private static final int TYPE_BULK = 1;
  private static final int STATS_OF_RUN_TIME = 0;
  private static final long SLOW_SYNC = TimeUnit.MILLISECONDS.toNanos(250);
  private static final int INSTRUCTION_BYTES = 8;

  private final Optional<PolicyProgram> policy;
  private final Optional<SyscallTracer> tracer;
  private final EbpfRuntime runtime;
  private final List<LoadedProgram> loaded;
  private final Map<String, ProgramRunStatistics> reported = new LinkedHashMap<>();
  private volatile Meshspan meshspan = Meshspan.of(OpenTelemetry.noop());
  private Instant reportedAt = Instant.now();

  /** A loaded program, whose span is recorded later. */
  private record LoadedProgram(
      String name, String type, long instructions, Instant begin, Instant end) {}

  private Ebpf(
      Optional<PolicyProgram> policy,
      Optional<SyscallTracer> tracer,
      EbpfRuntime runtime,
      List<LoadedProgram> loaded) {
    this.policy = policy;
    this.tracer = tracer;
    this.runtime = runtime;
    this.loaded = loaded;
  }

  /**
   * Loads and attaches the programs. In kernel mode this must precede the first use of
   * OpenTelemetry's context in the process, to wrap its storage.
   *
   * @throws EbpfUnavailableException in mode {@code KERNEL}, if the kernel rejects the programs
   */
  public static Ebpf start(EbpfMode mode) throws EbpfUnavailableException {
    if (mode == EbpfMode.OFF) {
      return new Ebpf(Optional.empty(), Optional.empty(), EbpfRuntime.USER_SPACE, List.of());
    }
    if (mode == EbpfMode.USER) {
      return interpreted();
    }
    try {
      return inKernel();
    } catch (EbpfUnavailableException e) {
      if (mode == EbpfMode.KERNEL) {
        throw e;
      }
      LOG.info(
          "eBPF runs in user space, without system calls and probes: {}. Use --ebpf user to hide"
              + " this message.",
          e.getMessage());
      return interpreted();
    }
  }

  private static Ebpf interpreted() {
    Instant begin = Instant.now();
    InterpretedPolicy policy = InterpretedPolicy.load();
    LoadedProgram program =
        new LoadedProgram(POLICY, "syscall", policy.instructions(), begin, Instant.now());
    return new Ebpf(
        Optional.of(policy), Optional.empty(), EbpfRuntime.USER_SPACE, List.of(program));
  }

  private static Ebpf inKernel() throws EbpfUnavailableException {
    List<LoadedProgram> loaded = new ArrayList<>();
    Instant begin = Instant.now();
    KernelPolicy policy = new KernelPolicy(KernelObject.load(ProgramObject.MESSAGE_POLICY));
    Instant between = Instant.now();
    loaded.add(new LoadedProgram(POLICY, "syscall", policy.instructions(), begin, between));
    SyscallTracer tracer;
    try {
      tracer = SyscallTracer.begin(KernelObject.load(ProgramObject.SYSCALLS));
    } catch (EbpfUnavailableException e) {
      policy.close();
      throw e;
    }
    Instant end = Instant.now();
    for (KernelProgram program : tracer.programs()) { // loaded together, as one object
      loaded.add(
          new LoadedProgram(program.name(), program.type(), program.instructions(), between, end));
    }
    // The kernel counts runs until this file descriptor is closed, at the end of the process.
    int statistics = Libbpf.bpf_enable_stats(STATS_OF_RUN_TIME);
    if (statistics < 0) {
      LOG.info("the kernel does not count runs of programs ({})", statistics);
    }
    ContextStorage.addWrapper(tracer::wrap);
    LOG.info("eBPF runs in the kernel");
    return new Ebpf(Optional.of(policy), Optional.of(tracer), EbpfRuntime.KERNEL, loaded);
  }

  /** Sets the destination of spans, and records those of the loaded programs. */
  public void traceTo(Meshspan to) {
    meshspan = to;
    tracer.ifPresent(each -> each.traceTo(to));
    String kernel = System.getProperty("os.version");
    for (LoadedProgram program : loaded) {
      ProgramCompilationSpan span =
          to.ebpf()
              .root()
              .detached()
              .startedAt(program.begin())
              .programCompilation(program.name(), kernel);
      span.programType(program.type())
          .programInstructions(program.instructions())
          .programSize(program.instructions() * INSTRUCTION_BYTES)
          .runtime(runtime)
          .closeAt(program.end());
    }
  }

  /**
   * Returns whether the policy allows a message. True if there is no policy, or if it fails.
   *
   * @param bytes size of the frame
   * @param hop number of links crossed
   * @param isBulk whether it carries a model, for which other limits apply
   */
  public boolean allows(int bytes, int hop, boolean isBulk) {
    if (policy.isEmpty()) {
      return true;
    }
    try {
      return policy.get().verdict(bytes, hop, isBulk ? TYPE_BULK : TYPE_OTHER)
          == PolicyProgram.PASSES;
    } catch (IllegalStateException | Interpreter.FaultException e) {
      LOG.warn("the message policy failed: {}", e.getMessage());
      return true;
    }
  }

  /**
   * Reports that this thread is about to sync the Raft log up to this entry. With {@link
   * #logEntryApplied}, the sync's span joins the trace of the waiting request.
   */
  public void logSyncStarts(long index) {
    tracer.ifPresent(each -> each.logSyncStarts(index));
  }

  /** Reports the request that appended an entry of the Raft log. */
  public void logEntryApplied(long index, TraceContext cause) {
    tracer.ifPresent(each -> each.logEntryApplied(index, cause));
  }

  /** Records the runs of programs since the last report, and reads the ring buffer. */
  public void report() {
    tracer.ifPresent(this::reportSyncs);
    Instant now = Instant.now();
    policy.ifPresent(each -> reportRuns(POLICY, each.totals(), now));
    tracer.ifPresent(
        each ->
            each.programs().forEach(program -> reportRuns(program.name(), program.totals(), now)));
    reportedAt = now;
  }

  private void reportSyncs(SyscallTracer active) {
    for (SyncRing.Sync sync : active.readSyncs(meshspan)) {
      if (sync.nanos() >= SLOW_SYNC) {
        LOG.info("a disk sync took {} ms", TimeUnit.NANOSECONDS.toMillis(sync.nanos()));
      }
    }
  }

  private void reportRuns(String program, ProgramRunStatistics totals, Instant now) {
    ProgramRunStatistics delta =
        totals.since(reported.getOrDefault(program, ProgramRunStatistics.NONE));
    reported.put(program, totals);
    if (delta.runs() > 0) {
      ProgramExecutionSpan span =
          meshspan.ebpf().root().detached().startedAt(reportedAt).programExecution(program);
      span.programRuns(delta.runs()).programRunTime(delta.nanos()).runtime(runtime).closeAt(now);
    }
  }

  /** Returns {@code kernel}, {@code user_space} or {@code off}. */
  public String status() {
    return policy.isEmpty() ? "off" : runtime.wireValue();
  }

  /** Detaches and unloads the programs. Afterwards all messages are allowed. */
  @Override
  public void close() {
    tracer.ifPresent(SyscallTracer::close);
    policy.ifPresent(PolicyProgram::close);
  }
}
