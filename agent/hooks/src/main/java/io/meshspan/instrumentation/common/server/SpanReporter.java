package io.meshspan.instrumentation.common.server;

import io.meshspan.api.Meshspan;
import java.lang.ref.WeakReference;
import java.security.PrivilegedAction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The thread that creates all spans of a server. It works in rounds, two per second: each runs the
 * reports that hooks have queued, then the periodic tasks. Hooks wake it only for a fatal error, so
 * they make no system call. Thread-safe.
 */
public final class SpanReporter {
  /** One second in nanoseconds. */
  public static final long SECOND = 1_000_000_000;

  /** The time between two rounds. */
  public static final long ROUND = SECOND / 2;

  private static final int MAX_QUEUED = 4096;
  private static final int MAX_FAILURES_PER_ROUND = 100;

  private final ServerIdentity identity;
  private final LongSupplier clock;
  private final Queue<Consumer<NodeSpans>> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private final FailureLog failureLog = new FailureLog();
  private final List<Consumer<NodeSpans>> tasks = new CopyOnWriteArrayList<>();
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isUrgent = new AtomicBoolean();
  private volatile Thread thread; // null until the start
  private volatile Throwable failure;
  private volatile String stopReason;

  public SpanReporter(ServerIdentity identity, LongSupplier clock) {
    this.identity = identity;
    this.clock = clock;
  }

  /** Reads the clock. Outside tests it is {@link System#nanoTime()}, which advice reads too. */
  public long nanoTime() {
    return clock.getAsLong();
  }

  public ServerIdentity identity() {
    return identity;
  }

  /** Runs a task in every round. */
  public void everyRound(Consumer<NodeSpans> task) {
    tasks.add(task);
  }

  /** Queues a report for the next round. Never blocks; a full queue drops it, with a warning. */
  public void submit(Consumer<NodeSpans> report) {
    if (queued.incrementAndGet() <= MAX_QUEUED) {
      queue.add(report);
    }
  }

  /** Runs a round and sends its spans at once, since the server may halt. Never blocks. */
  public void hurry() {
    isUrgent.set(true);
    LockSupport.unpark(thread);
  }

  /**
   * Records the failure of a hook. Each new one is logged. Too many in one round stop the tracing.
   */
  public void failed(Throwable thrown) {
    failed("", thrown);
  }

  private void failed(String task, Throwable thrown) {
    failure = thrown;
    if (failures.incrementAndGet() > MAX_FAILURES_PER_ROUND) {
      stop("its hooks keep failing");
    } else {
      failureLog.add(task, thrown);
    }
  }

  /** Stops tracing this server permanently, and logs a warning. */
  public void stop(String reason) {
    stopReason = reason;
  }

  /** Whether hooks should return at once. */
  public boolean isStopped() {
    return stopReason != null;
  }

  /**
   * Starts the thread, which ends once the hooks no longer refer to this reporter. The thread keeps
   * no undeployed application alive: it inherits neither thread locals nor the context class
   * loader, nor the access control context, which before Java 24 refers to the loader of every
   * caller.
   */
  @SuppressWarnings("removal")
  public void start() {
    Runnable rounds = new Rounds(identity, new WeakReference<>(this));
    PrivilegedAction<Thread> create = () -> new Thread(null, rounds, "meshspan-reporter", 0, false);
    thread =
        Runtime.version().feature() < 24
            ? java.security.AccessController.doPrivileged(create)
            : create.run();
    thread.setContextClassLoader(SpanReporter.class.getClassLoader());
    thread.setDaemon(true);
    thread.start();
  }

  /** The thread's work. It refers to the reporter strongly only during a round. */
  private record Rounds(ServerIdentity identity, WeakReference<SpanReporter> reporter)
      implements Runnable {
    @Override
    public void run() {
      ServerHost host = ServerHost.current();
      try {
        Meshspan meshspan = host.open(identity);
        while (runNext(host, meshspan)) {
          Thread.interrupted(); // an interrupt would end every wait at once
          LockSupport.parkNanos(ROUND);
        }
      } catch (Throwable e) {
        host.warn(identity.name() + " is not traced.", e);
      } finally {
        Optional.ofNullable(reporter.get()).ifPresent(alive -> alive.stop("the agent has ended"));
      }
      host.release(reporter);
    }

    /** Returns false if there are no more rounds. */
    private boolean runNext(ServerHost host, Meshspan meshspan) {
      SpanReporter alive = reporter.get();
      if (alive == null) {
        return false;
      }
      if (alive.isStopped()) {
        host.warn(
            identity.name() + " is no longer traced: " + alive.stopReason + ".", alive.failure);
        return false;
      }
      boolean isClosed = host.isClosed();
      if (!isClosed || host.needsLastRound()) {
        boolean isUrgent = alive.isUrgent.getAndSet(false);
        alive.runRound(new NodeSpans(identity, meshspan, alive.nanoTime(), Instant.now()));
        if (isUrgent) {
          host.flush();
        }
      }
      return !isClosed;
    }
  }

  /** Runs one round on the caller's thread. Only for a reporter that was not started. */
  public void runRound(NodeSpans spans) {
    if (queued.getAndSet(0) > MAX_QUEUED) {
      warnOnce("Some spans of " + identity.name() + " were dropped, since too many were waiting.");
    }
    for (Consumer<NodeSpans> report = queue.poll(); report != null; report = queue.poll()) {
      run(report, spans);
    }
    for (Consumer<NodeSpans> task : tasks) {
      run(task, spans);
    }
    failures.set(0);
    failureLog.write(identity);
    if (!isStopped()) {
      failure = null; // it may refer to the application's objects
    }
  }

  private void run(Consumer<NodeSpans> work, NodeSpans spans) {
    try {
      work.accept(spans);
    } catch (Throwable e) {
      failed(work.getClass().getName(), e);
    }
  }

  /** Logs a warning, unless it was logged before. Call it on the reporter's thread. */
  public void warnOnce(String message) {
    if (warnings.add(message)) {
      ServerHost.current().warn(message + " This is logged once.", null);
    }
  }
}
