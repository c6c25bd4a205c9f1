package io.meshspan.sdk;

import java.util.Arrays;
import java.util.Map;

/**
 * Tells a graceful end from a failure by the threads' stacks, since a shutdown hook cannot see the
 * exit code. Create it while the application starts the SDK.
 */
final class ProcessEnd {
  private final StackTraceElement[] stackAtStart = Thread.currentThread().getStackTrace();
  private volatile boolean hasMainFailed;

  /** Wraps the main thread's handler, so the application's still gets the exception. */
  void watchMain() {
    Thread main = Thread.currentThread();
    boolean isNeverUnloaded = getClass().getClassLoader() == ClassLoader.getSystemClassLoader();
    if (main.getName().equals("main") && isNeverUnloaded) {
      var previous = main.getUncaughtExceptionHandler();
      main.setUncaughtExceptionHandler(
          (thread, error) -> {
            hasMainFailed = true;
            previous.uncaughtException(thread, error);
          });
    }
  }

  boolean isGraceful() {
    var all = new StringBuilder();
    Map<Thread, StackTraceElement[]> stacks;
    try {
      stacks = Thread.getAllStackTraces();
      stacks.forEach((it, stack) -> all.append(it + Arrays.toString(stack)));
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread()); // throws if the JVM exits
    } catch (IllegalStateException e) { // for a signal, its last thread's end, or System.exit
      return all.toString().matches("(?s).*\\bSIG[A-Z]+ handler,.*")
          || (!hasMainFailed && all.indexOf("java.lang.Shutdown.shutdown(") >= 0);
    } catch (SecurityException e) {
      return !hasMainFailed;
    }
    // Spring Boot closes the beans of an application that has failed to start.
    return !all.toString().matches("(?s).*SpringApplication.(refresh|handleRunFailure)\\(.*")
        && stacks.values().stream().noneMatch(this::isClosingAfterException);
  }

  /**
   * Whether an exception is leaving {@code try (var sdk = ...)}. javac gives that call of {@code
   * close} the line of the {@code try}, and a normal one the last line of the block.
   */
  private boolean isClosingAfterException(StackTraceElement[] stack) {
    for (int i = 1; i < stack.length; i++) {
      StackTraceElement caller = stack[i];
      if (isOf(stack[i - 1], MeshspanSdk.class.getName(), "close") && caller.getLineNumber() > 0) {
        return Arrays.stream(stackAtStart)
            .filter(it -> isOf(it, caller.getClassName(), caller.getMethodName()))
            .anyMatch(it -> caller.getLineNumber() <= it.getLineNumber());
      }
    }
    return false;
  }

  private static boolean isOf(StackTraceElement frame, String className, String method) {
    return frame.getClassName().equals(className) && frame.getMethodName().equals(method);
  }
}
