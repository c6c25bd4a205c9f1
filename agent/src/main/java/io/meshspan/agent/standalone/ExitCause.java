package io.meshspan.agent.standalone;

import java.util.Arrays;

/** Tells a shutdown hook why the JVM exits. It installs no signal handler. */
final class ExitCause {
  private ExitCause() {}

  /**
   * Whether a signal began the exit, such as SIGTERM. The thread that began it waits for the hooks,
   * so its stack shows the cause; other threads that call {@code System.exit} block before that.
   */
  static boolean isSignal() {
    return Thread.getAllStackTraces().values().stream()
        .anyMatch(
            stack ->
                has(stack, "java.lang.ApplicationShutdownHooks")
                    && has(stack, "jdk.internal.misc.Signal"));
  }

  private static boolean has(StackTraceElement[] stack, String className) {
    return Arrays.stream(stack).anyMatch(frame -> frame.getClassName().startsWith(className));
  }
}
