package io.meshspan.sdk.engine;

import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;

/**
 * A processor's {@code onEnding}. The specification defines it, but the interface in
 * OpenTelemetry's Java SDK is not public yet, so it is called by reflection.
 */
final class OnEnding {
  private static final String NAME = "onEnding";

  private final MethodHandle method;

  private OnEnding(MethodHandle method) {
    this.method = method;
  }

  /** Empty if the processor has no such method or does not require it. */
  static Optional<OnEnding> of(SpanProcessor processor) {
    return declaring(processor.getClass()).flatMap(type -> of(processor, type));
  }

  private static Optional<OnEnding> of(SpanProcessor processor, Class<?> type) {
    MethodHandles.Lookup lookup = MethodHandles.publicLookup();
    try {
      boolean isRequired =
          (boolean)
              lookup
                  .findVirtual(type, "isOnEndingRequired", MethodType.methodType(boolean.class))
                  .invoke(processor);
      return isRequired
          ? Optional.of(
              new OnEnding(
                  lookup
                      .findVirtual(
                          type, NAME, MethodType.methodType(void.class, ReadWriteSpan.class))
                      .bindTo(processor)))
          : Optional.empty();
    } catch (Throwable e) {
      return Optional.empty();
    }
  }

  /** The interface that declares the method: the processor's class may not be public. */
  private static Optional<Class<?>> declaring(Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Class<?> implemented : each.getInterfaces()) {
        if (declares(implemented)) {
          return Optional.of(implemented);
        }
        Optional<Class<?>> above = declaring(implemented);
        if (above.isPresent()) {
          return above;
        }
      }
    }
    return Optional.empty();
  }

  private static boolean declares(Class<?> type) {
    try {
      return type.getDeclaredMethod(NAME, ReadWriteSpan.class) != null;
    } catch (NoSuchMethodException e) {
      return false;
    }
  }

  void call(ReadWriteSpan span) throws Throwable {
    method.invokeExact(span);
  }
}
