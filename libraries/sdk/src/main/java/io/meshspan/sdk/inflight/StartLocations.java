package io.meshspan.sdk.inflight;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Captures where the application starts spans. Since a stack walk takes microseconds, it is only
 * done for names of leaked spans, a limited number of times per second, for ten minutes.
 * Thread-safe.
 */
final class StartLocations {
  private static final int MAX_PER_SECOND = 50;
  private static final int MAX_SECONDS = 600;
  private static final int FRAMES = 3;
  private static final StackWalker STACK = StackWalker.getInstance();

  private final Map<String, Integer> secondsLeftByName = new ConcurrentHashMap<>();
  private final AtomicInteger budget = new AtomicInteger();
  private volatile boolean isEnabled;

  boolean isEnabled() {
    return isEnabled;
  }

  /** The innermost application frames; empty if not enabled for this name or over the budget. */
  String capture(String name) {
    if (!isEnabled
        || !secondsLeftByName.containsKey(name)
        || budget.getPlain() <= 0
        || budget.decrementAndGet() < 0) {
      return "";
    }
    return STACK.walk(
        frames ->
            frames
                .filter(frame -> isApplication(frame.getClassName()))
                .limit(FRAMES)
                .map(StartLocations::text)
                .collect(Collectors.joining(", called by ")));
  }

  private static boolean isApplication(String type) {
    return !type.startsWith("io.opentelemetry.")
        && !type.startsWith("io.meshspan.api.")
        && !type.startsWith("io.meshspan.sdk.");
  }

  private static String text(StackWalker.StackFrame frame) {
    return String.format(
        "%s.%s(%s:%s)",
        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
  }

  void enable(String name) {
    secondsLeftByName.put(name, MAX_SECONDS);
    isEnabled = true;
  }

  void disable(String name) {
    secondsLeftByName.remove(name);
    isEnabled = !secondsLeftByName.isEmpty();
  }

  /** Called once per second. */
  void renewBudget() {
    budget.set(MAX_PER_SECOND);
    if (isEnabled) {
      secondsLeftByName.replaceAll((name, seconds) -> seconds - 1);
      secondsLeftByName.values().removeIf(seconds -> seconds <= 0);
      isEnabled = !secondsLeftByName.isEmpty();
    }
  }
}
