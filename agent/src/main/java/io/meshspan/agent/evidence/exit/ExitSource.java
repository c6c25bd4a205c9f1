package io.meshspan.agent.evidence.exit;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.EvidenceSource;
import io.meshspan.agent.evidence.JvmLaunch;
import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.MethodTap;
import io.meshspan.agent.evidence.guard.Overridable;
import io.meshspan.agent.evidence.log.LogSource;
import io.meshspan.api.runtime.ExitReason;
import java.util.List;
import java.util.function.Consumer;

/**
 * Notices the end of the process, and delays it until it is reported. Every end passes through
 * {@code java.lang.Shutdown}. The report is sent while the application's shutdown hooks run. {@code
 * Runtime.halt} is delayed only until its {@link HaltDeadline}.
 */
public final class ExitSource implements EvidenceSource {
  private static final String SHUTDOWN = "java.lang.Shutdown";
  private static final long HALT_NANOS = 10_000_000_000L;

  /** A shorter run is not worth the processor time, and its halt is not reported. */
  private static final int REHEARSAL_POLL = 2;

  /** By then a server has set its class loader, and has read the names that a message may keep. */
  private static final int STARTING_POLLS = 20;

  private final ExitHost host;
  private final LogSource logs;
  private final ExitReporter reporter;
  private final Reserves reserves = new Reserves();
  private final UnloggedErrors unlogged;
  private final Object haltLock = new Object();
  private final Runnable beginHalt = this::beginHalt; // linked before it is needed
  private final Thread main; // null after an attach
  private volatile LoggedError mainError;
  private volatile long lastThreadId; // of main, or of a thread that outlived it and then died
  private Integer exitCode; // guarded by this
  private volatile Thread exiting;
  private volatile boolean isReported;
  private volatile Thread halting; // the first in Shutdown.halt, which System.exit calls too
  private volatile long haltedAt;
  private volatile Integer haltCode;
  private volatile Throwable haltStack;
  private long polls;

  public ExitSource(ExitHost host, LogSource logs, ExitReporter reporter) {
    this.host = host;
    this.logs = logs;
    unlogged = new UnloggedErrors(logs.copies());
    this.reporter = reporter;
    main = Thread.currentThread().getName().equals("main") ? Thread.currentThread() : null;
    lastThreadId = Overridable.idOf(Thread.currentThread());
    releaseHeapFor(this); // links the code, which would fail on a full heap
  }

  @Override
  public List<MethodTap> taps() {
    return List.of(
        new MethodTap(
            "java.lang.Thread",
            "dispatchUncaughtException",
            "(",
            (thread, thrown) -> onUncaught(thrown)),
        new MethodTap(
            "java.lang.Throwable",
            "printStackTrace",
            "(Ljava/io/PrintStream;)",
            this::onStackTrace),
        new MethodTap("java.io.PrintStream", "println", "(Ljava/lang/String;)", this::onLine),
        new MethodTap(SHUTDOWN, "exit", "(I)", (none, code) -> onExit(code)),
        new MethodTap(SHUTDOWN, "runHooks", "()", (none, nothing) -> onHooks()),
        new MethodTap(SHUTDOWN, "halt", "(I)", (none, code) -> onHalt(code)));
  }

  @Override
  public void poll(long now, Consumer<EvidenceReport> reports) {
    unlogged.expire(now);
    reserves.renewHeap();
    if (++polls >= REHEARSAL_POLL) {
      reporter.prepareHost();
    }
    if (polls == REHEARSAL_POLL) {
      rehearse(now);
    }
    if (polls <= STARTING_POLLS) {
      reporter.filterPreviousHalt(main);
    }
  }

  /** Whether the last report is on its way, which no other should follow. */
  public boolean isReported() {
    return isReported;
  }

  /** Releases the reserves, and ends the threads. */
  @Override
  public void close() {
    reserves.release();
    reporter.close();
  }

  /** After an error in one of the agent's threads, the application would fill the reserve too. */
  private void releaseHeapFor(Object thrown) {
    if (!Thread.currentThread().getName().startsWith("meshspan-")
        && thrown instanceof OutOfMemoryError) {
      reserves.releaseHeap();
    }
  }

  private void onUncaught(Object thrown) {
    releaseHeapFor(thrown);
    Thread thread = Thread.currentThread();
    logs.onUncaught(thread, (Throwable) thrown);
    if (main == null ? thread.getName().equals("main") : thread.equals(main)) {
      reserves.releaseHeap(); // the JVM needs a new thread object to shut down
      mainError = unlogged.add(UnloggedErrors.UNCAUGHT, "", (Throwable) thrown);
    } else if (!thread.getName().startsWith("meshspan-")) {
      LoggedError error = unlogged.add(UnloggedErrors.UNCAUGHT, "", (Throwable) thrown);
      if (!thread.isDaemon() && (main == null || !main.isAlive())) {
        lastThreadId = error.threadId();
      }
    }
  }

  private void onStackTrace(Object thrown, Object stream) {
    releaseHeapFor(thrown);
    if (stream == System.err || stream == System.out) {
      unlogged.add(UnloggedErrors.STACK_TRACE, "", (Throwable) thrown);
    }
  }

  private void onLine(Object stream, Object line) {
    if (stream == System.err
        && line instanceof String text
        && !text.isBlank()
        && !text.startsWith("[meshspan]")) {
      unlogged.add(UnloggedErrors.LINE, text, null);
    }
  }

  /** Does not wait, since a later call with another code could overtake this one. */
  private synchronized void onExit(Object code) {
    reserves.releaseHeap();
    if (exitCode == null) {
      exitCode = (Integer) code;
    }
  }

  /** Runs under the JDK's lock, which holds back other calls of {@code System.exit}. */
  private void onHooks() {
    yieldToHalt();
    reserves.release();
    boolean isHaltNext;
    synchronized (this) {
      exiting = Thread.currentThread();
      begin(System.nanoTime(), exitCode, new Throwable(), exiting);
      isHaltNext = exitCode != null;
    }
    if (!isHaltNext || host.closesInShutdownHook()) {
      reporter.await();
    } else {
      reporter.awaitBeforeHooks();
    }
    yieldToHalt();
  }

  /** Leaves all work to another thread, so that nothing can extend the deadline of a halt. */
  private void onHalt(Object code) {
    long now = System.nanoTime();
    Thread current = Thread.currentThread();
    reserves.releaseHeap();
    synchronized (haltLock) {
      halting = halting == null ? current : halting;
    }
    if (current.equals(exiting)) { // the end of System.exit
      reporter.await();
    } else if (current.equals(halting)) {
      haltedAt = now;
      haltCode = (Integer) code;
      haltStack = new Throwable();
      reporter.awaitHalt(now, beginHalt);
    } else {
      reporter.cutShort(now);
    }
    yieldToHalt();
  }

  private synchronized void beginHalt() {
    reserves.release();
    begin(haltedAt, haltCode, haltStack, halting);
  }

  /** Without the delay, the first halt would have ended the process already, with its own code. */
  private void yieldToHalt() {
    Thread first = halting;
    long start = System.nanoTime();
    while (first != null
        && !first.equals(Thread.currentThread())
        && System.nanoTime() - start < HALT_NANOS) {
      var unused = StandbyThread.pause();
    }
  }

  private void begin(long at, Integer code, Throwable stack, Thread thread) {
    if (isReported) {
      return;
    }
    ProcessEnd end = explain(ProcessEnd.of(at, code, List.of(stack.getStackTrace())), thread);
    if (end.isFailure() || host.isNode()) {
      isReported = true;
      reporter.start(end);
    }
  }

  /**
   * Takes a made-up halt through the code that chooses and describes its error. The text is a
   * single word, for which the filter searches no jar.
   */
  private void rehearse(long now) {
    List<StackTraceElement> stack =
        List.of(
            new StackTraceElement("java.lang.Runtime", "halt", null, 0),
            new StackTraceElement("Sample", "halt", null, 0),
            new StackTraceElement(JvmLaunch.current().program(), "main", null, 0));
    Throwable thrown = new IllegalStateException("halt");
    thrown.setStackTrace(stack.toArray(new StackTraceElement[0]));
    LoggedError error =
        new UnloggedErrors(logs.copies()).add(UnloggedErrors.UNCAUGHT, "halt", thrown);
    ProcessEnd end = explain(ProcessEnd.of(now, 1, stack), Thread.currentThread());
    var unused = new LastError(end, error.threadId(), List.of(error)).choose();
    reporter.rehearse(end.withError(error));
  }

  private ProcessEnd explain(ProcessEnd end, Thread thread) {
    boolean isFinished = end.reason() == ExitReason.FINISHED;
    if (isFinished && mainError != null) {
      return new ProcessEnd(end.at(), ExitReason.UNCAUGHT, 1, List.of(), mainError);
    } else if (end.isFailure()
        && mainError != null
        && end.at() - mainError.at() < LastError.MAX_AGE) {
      return end.withError(mainError);
    }
    List<LoggedError> errors = unlogged.expire(end.at());
    errors.addAll(logs.recentErrors());
    long threadId = isFinished ? lastThreadId : Overridable.idOf(thread);
    return end.isSignal() || errors.isEmpty()
        ? end
        : end.withError(new LastError(end, threadId, errors).choose());
  }
}
