package io.meshspan.instrumentation.common.server;

import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Logs each type of exception once for each hook or task, so that no failure hides another. */
final class FailureLog {
  private static final int MAX_LINES = 200;

  private final Queue<Failure> pending = new ConcurrentLinkedQueue<>();
  private final Set<String> logged = new HashSet<>();

  private record Failure(String task, Throwable thrown) {
    /** A hook has no name, but Meshspan's methods on the stack identify it. */
    String key() {
      StringBuilder key = new StringBuilder(task).append(thrown.getClass().getName());
      if (task.isEmpty()) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
          if (frame.getClassName().startsWith("io.meshspan.")) {
            key.append(frame.getClassName()).append(frame.getMethodName());
          }
        }
      }
      return key.toString();
    }
  }

  /** Queues a failure; the task is "" for a hook. Thread-safe, and never blocks. */
  void add(String task, Throwable thrown) {
    pending.add(new Failure(task, thrown));
  }

  /** Logs the queued failures that are new. Call it on the reporter's thread. */
  void write(ServerIdentity server) {
    for (Failure each = pending.poll(); each != null; each = pending.poll()) {
      if (logged.size() < MAX_LINES && logged.add(each.key())) {
        String message = "Tracing of " + server.name() + " failed, so spans may be missing.";
        ServerHost.current().warn(message + " This failure is logged once.", each.thrown());
      }
    }
  }
}
