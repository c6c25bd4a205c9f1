package io.meshspan.agent.evidence.text;

import io.meshspan.agent.evidence.FilteredException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Describes an exception and its causes, whose methods may throw. Omits suppressed exceptions. */
final class CauseChain {
  private static final int MAX_DEPTH = 64;
  private static final int MAX_CAUSES = 4;

  record Cause(Class<?> type, String message, List<StackTraceElement> frames) {}

  private CauseChain() {}

  /** The exception and its innermost causes, with the root cause last. */
  static List<Cause> of(Throwable thrown) {
    List<Cause> chain = new ArrayList<>();
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable each = thrown;
        each != null && seen.size() < MAX_DEPTH && seen.add(each);
        each = call(each::getCause, null)) {
      StackTraceElement[] frames = call(each::getStackTrace, new StackTraceElement[0]);
      chain.add(
          new Cause(
              each.getClass(),
              call(each::getMessage, ""),
              Arrays.stream(frames).filter(Objects::nonNull).limit(12).toList()));
      if (chain.size() > MAX_CAUSES) {
        chain.remove(1);
      }
    }
    return chain;
  }

  static FilteredException describe(List<Cause> chain, Function<Cause, String> filter) {
    String type = "";
    String message = "";
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < chain.size(); i++) {
      Cause cause = chain.get(i);
      boolean isRoot = i == chain.size() - 1;
      boolean repeatsCause =
          !isRoot && cause.message().startsWith(chain.get(i + 1).type().getName());
      String text = repeatsCause ? "" : filter.apply(cause);
      type = cause.type().getName();
      message = text.chars().anyMatch(Character::isLetterOrDigit) ? text : message;
      lines.add((i == 0 ? "" : "Caused by: ") + type + (text.isEmpty() ? "" : ": " + text));
      cause.frames().stream()
          .limit(isRoot ? 12 : 2)
          .forEach(it -> lines.add("\tat " + Frames.print(it)));
    }
    return new FilteredException(type, message, String.join("\n", lines));
  }

  private static <T> T call(Supplier<T> method, T fallback) {
    try {
      T result = method.get();
      return result == null ? fallback : result;
    } catch (Throwable e) { // the application's code
      return fallback;
    }
  }
}
