package io.meshspan.api.annotation;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Starts the spans of methods with {@link Traced} for {@code Meshspan.begin}. Thread-safe. */
public final class TracedMethods {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.api");

  private final TypedApi api;

  /** Stored with the class, so that unloaded classes are not retained. */
  private final ClassValue<Map<Method, Optional<TracedMethod>>> methods =
      new ClassValue<>() {
        @Override
        protected Map<Method, Optional<TracedMethod>> computeValue(Class<?> type) {
          return new ConcurrentHashMap<>();
        }
      };

  /**
   * Creates an instance.
   *
   * @param spans the object whose methods return the families
   */
  public TracedMethods(Object spans) {
    api = new TypedApi(spans);
  }

  /** Starts the span of a call. Never throws. */
  public TracedCall begin(Method method, Object[] arguments) {
    try {
      return methods
          .get(method.getDeclaringClass())
          .computeIfAbsent(method, this::read)
          .map(traced -> traced.begin(arguments))
          .orElse(TracedCall.UNTRACED);
    } catch (RuntimeException | LinkageError e) {
      LOGGER.log(Level.WARNING, "{0} is not traced: {1}", new Object[] {method, e});
      return TracedCall.UNTRACED;
    }
  }

  private Optional<TracedMethod> read(Method method) {
    List<String> problems = new ArrayList<>();
    Optional<TracedMethod> traced = TracedMethod.of(api, method, problems);
    problems.forEach(problem -> LOGGER.log(Level.WARNING, "Not traced: {0}", problem));
    return traced;
  }
}
