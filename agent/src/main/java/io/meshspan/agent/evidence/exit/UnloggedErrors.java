package io.meshspan.agent.evidence.exit;

import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.guard.ExceptionCopies;
import io.meshspan.agent.evidence.guard.ExceptionCopy;
import io.meshspan.agent.evidence.guard.Overridable;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** The last uncaught exceptions, and what threads last printed to the console. Lock-free. */
final class UnloggedErrors {
  private static final int SLOTS = 16;
  static final int UNCAUGHT = 0;
  static final int STACK_TRACE = SLOTS;
  static final int LINE = 2 * SLOTS;

  private final AtomicReferenceArray<LoggedError> errors = new AtomicReferenceArray<>(3 * SLOTS);

  private final ExceptionCopies copies;

  UnloggedErrors(ExceptionCopies copies) {
    this.copies = copies;
  }

  /** Replaces the current thread's last error of a kind. What is printed counts as a warning. */
  LoggedError add(int kind, String text, Throwable thrown) {
    Thread thread = Thread.currentThread();
    @SuppressWarnings("removal") // one that prints its refusal would cause another call
    boolean hasSecurityManager = System.getSecurityManager() != null;
    ClassLoader loader =
        thrown == null || hasSecurityManager ? null : Overridable.contextLoaderOf(thread);
    LoggedError error =
        new LoggedError(
            System.nanoTime(),
            kind != UNCAUGHT,
            Overridable.idOf(thread),
            ExceptionCopy.shorten(text),
            copies.of(thrown),
            List.of(),
            new WeakReference<>(loader));
    errors.set(kind + (int) (error.threadId() % SLOTS), error);
    return error;
  }

  /** Releases what is too old, and returns the rest. */
  List<LoggedError> expire(long now) {
    List<LoggedError> rest = new ArrayList<>();
    for (int i = 0; i < errors.length(); i++) {
      LoggedError error = errors.get(i);
      if (error != null && now - error.at() < LastError.RECENT) {
        rest.add(error);
      } else if (error != null) {
        errors.compareAndSet(i, error, null);
      }
    }
    return rest;
  }
}
