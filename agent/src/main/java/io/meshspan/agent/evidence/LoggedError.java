package io.meshspan.agent.evidence;

import io.meshspan.agent.evidence.guard.ExceptionCopy;
import java.lang.ref.Reference;
import java.util.List;

/**
 * An unfiltered log event that may explain an exit. It keeps no object of the application alive.
 *
 * @param at as by {@link System#nanoTime()}
 * @param isWarning false from the level ERROR up
 * @param thrown may be null
 * @param callers as for {@link TextFilter#message}, like {@code loader}
 */
public record LoggedError(
    long at,
    boolean isWarning,
    long threadId,
    String text,
    ExceptionCopy thrown,
    List<StackTraceElement> callers,
    Reference<ClassLoader> weakLoader) {

  /** Null if it is unknown, or its application was undeployed. */
  public ClassLoader loader() {
    return weakLoader == null ? null : weakLoader.get();
  }
}
