package io.meshspan.sdk.file;

import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;

/**
 * Reads and replaces the processors of a tracer provider that was built from a configuration file.
 * No customizer sees them, and the API for a file's model changes between versions of
 * OpenTelemetry's agent, so this uses reflection.
 */
public final class FileProcessors {
  private final Object state;
  private final Field active;

  /** Fails if this version of OpenTelemetry has other fields. */
  public FileProcessors(SdkTracerProvider provider) throws ReflectiveOperationException {
    state = field(provider, "sharedState").get(provider);
    active = field(state, "activeSpanProcessor");
  }

  /** The processors, in the order of the file. */
  public List<SpanProcessor> list() throws ReflectiveOperationException {
    SpanProcessor all = (SpanProcessor) active.get(state);
    if (!all.getClass().getSimpleName().equals("MultiSpanProcessor")) {
      return List.of(all);
    }
    List<?> parts = (List<?>) field(all, "spanProcessorsAll").get(all);
    return parts.stream().map(SpanProcessor.class::cast).toList();
  }

  /** The resource of all spans. */
  public Resource resource() throws ReflectiveOperationException {
    Object owner;
    try {
      owner = field(state, "resourceProvider").get(state);
    } catch (NoSuchFieldException e) {
      owner = state; // an older version
    }
    Method getter = owner.getClass().getDeclaredMethod("getResource");
    getter.setAccessible(true);
    return (Resource) getter.invoke(owner);
  }

  /** Call it before the first span starts. */
  public void replace(List<SpanProcessor> processors) throws ReflectiveOperationException {
    active.set(state, SpanProcessor.composite(processors));
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
