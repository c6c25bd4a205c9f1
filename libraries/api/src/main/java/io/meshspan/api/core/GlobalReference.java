package io.meshspan.api.core;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Reads the process's global OpenTelemetry without setting one, which {@code
 * GlobalOpenTelemetry.get()} does.
 *
 * <p>Reads the field directly: {@code GlobalOpenTelemetry.isSet()} takes a global lock, which is
 * too slow for each span, and is missing in older versions. A Java agent replaces the methods and
 * does not use the field.
 */
final class GlobalReference {
  private static final boolean HAS_AGENT = hasAgent();
  private static final VarHandle FIELD = field();

  private GlobalReference() {}

  /** The current one; null if none is set. */
  static OpenTelemetry get() {
    if (HAS_AGENT) {
      return GlobalOpenTelemetry.get();
    }
    if (FIELD != null) {
      return (OpenTelemetry) FIELD.getVolatile();
    }
    return GlobalOpenTelemetry.isSet() ? GlobalOpenTelemetry.get() : null;
  }

  private static boolean hasAgent() {
    try {
      Class.forName("io.opentelemetry.javaagent.bootstrap.AgentInitializer", false, null);
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  private static VarHandle field() {
    try {
      return MethodHandles.privateLookupIn(GlobalOpenTelemetry.class, MethodHandles.lookup())
          .unreflectVarHandle(GlobalOpenTelemetry.class.getDeclaredField("globalOpenTelemetry"));
    } catch (ReflectiveOperationException | RuntimeException e) {
      return null; // another version, or a closed module
    }
  }
}
