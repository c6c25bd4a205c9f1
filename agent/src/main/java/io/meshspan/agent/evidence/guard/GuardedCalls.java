package io.meshspan.agent.evidence.guard;

import io.meshspan.sdk.threads.DaemonThreads;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs rare calls into the application, each on a thread of its own, so that the caller survives
 * one that hangs. Not for the application's threads. Thread-safe.
 */
public final class GuardedCalls {
  /** Long enough for a first call on a busy host. */
  private static final long WAIT_MILLIS = 1_000;

  private static final int MAX_HANGING_OF_KIND = 4;

  private final CallBudget budget;
  private final Map<String, Hanging> hanging = new ConcurrentHashMap<>();

  private record Hanging(CallKind kind, Thread thread) {}

  public GuardedCalls(CallBudget budget) {
    this.budget = budget;
  }

  /** Returns null if the call is refused, throws or hangs. */
  public <T> T call(CallKind kind, String callee, Callable<T> call) {
    hanging.values().removeIf(each -> !each.thread.isAlive());
    if (hanging.containsKey(callee) || !budget.admits(kind, callee)) {
      return null;
    }
    if (hanging.values().stream().filter(it -> it.kind == kind).count() >= MAX_HANGING_OF_KIND) {
      budget.logOnce(
          kind.name(), "So many calls hang that " + callee + " and its like are skipped.");
      return null;
    }
    AtomicReference<T> result = new AtomicReference<>();
    Thread thread =
        DaemonThreads.create("meshspan-calls", () -> result.set(budget.run(kind, callee, call)));
    thread.setUncaughtExceptionHandler((any, e) -> {}); // the application's might end the process
    thread.start();
    try {
      thread.join(WAIT_MILLIS);
    } catch (InterruptedException e) {
      // The agent's threads discard interrupts; see DaemonThreads.park.
    }
    if (thread.isAlive()) {
      hanging.put(callee, new Hanging(kind, thread));
      budget.onHang(callee);
    }
    return result.get();
  }
}
