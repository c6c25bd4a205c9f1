package io.meshspan.agent.standalone;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.TraceStateBuilder;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Makes the application's current span the parent of the agent's spans, so that a write leads from
 * a request to its commit. The application has its own copy of OpenTelemetry, which is only read.
 */
final class ApplicationContext implements ContextStorage {
  private final ContextStorage own;
  private final Supplier<ClassLoader> loader;
  private volatile Api api; // null until the application has used OpenTelemetry
  private volatile boolean isBroken;

  private ApplicationContext(ContextStorage own, Supplier<ClassLoader> loader) {
    this.own = own;
    this.loader = loader;
  }

  /**
   * Must precede the first use of the agent's context.
   *
   * @param loader that of the application's OpenTelemetry; null while it is unused, since a first
   *     use would fix its storage before the application has configured it
   */
  static void install(Supplier<ClassLoader> loader) {
    ContextStorage.addWrapper(own -> new ApplicationContext(own, loader));
  }

  @Override
  @SuppressWarnings("MustBeClosedChecker") // the caller closes it
  public Scope attach(Context context) {
    return own.attach(context);
  }

  @Override
  public Context current() {
    Context current = own.current();
    if (current != null || isBroken || loader.get() == null) {
      return current;
    }
    try {
      if (api == null) {
        api = new Api(loader.get());
      }
      SpanContext span = api.currentSpan();
      return span.isValid() ? Context.root().with(Span.wrap(span)) : null;
    } catch (ReflectiveOperationException | LinkageError e) { // the context without the trace API
      isBroken = true;
      return null;
    }
  }

  private static final class Api {
    /** Joined, since the build relocates names in constants. */
    private static final String PACKAGE = String.join(".", "io", "opentelemetry", "api", "trace.");

    private final Method current;
    private final Method context;
    private final Method traceId;
    private final Method spanId;
    private final Method flags;
    private final Method flagsAsByte;
    private final Method state;
    private final Method stateAsMap;

    Api(ClassLoader loader) throws ReflectiveOperationException {
      Class<?> span = Class.forName(PACKAGE + "Span", false, loader);
      current = span.getMethod("current");
      context = span.getMethod("getSpanContext");
      traceId = context.getReturnType().getMethod("getTraceId");
      spanId = context.getReturnType().getMethod("getSpanId");
      flags = context.getReturnType().getMethod("getTraceFlags");
      flagsAsByte = flags.getReturnType().getMethod("asByte");
      state = context.getReturnType().getMethod("getTraceState");
      stateAsMap = state.getReturnType().getMethod("asMap");
    }

    SpanContext currentSpan() throws ReflectiveOperationException {
      Object theirs = context.invoke(current.invoke(null));
      List<Map.Entry<?, ?>> entries =
          new ArrayList<>(((Map<?, ?>) stateAsMap.invoke(state.invoke(theirs))).entrySet());
      TraceStateBuilder copy = TraceState.builder();
      for (int i = entries.size() - 1; i >= 0; i--) { // each is put in front
        copy.put((String) entries.get(i).getKey(), (String) entries.get(i).getValue());
      }
      return SpanContext.create(
          (String) traceId.invoke(theirs),
          (String) spanId.invoke(theirs),
          TraceFlags.fromByte((Byte) flagsAsByte.invoke(flags.invoke(theirs))),
          copy.build());
    }
  }
}
