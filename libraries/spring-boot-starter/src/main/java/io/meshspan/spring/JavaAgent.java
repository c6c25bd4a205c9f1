package io.meshspan.spring;

import io.opentelemetry.api.GlobalOpenTelemetry;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Detects OpenTelemetry's Java agent, which may be attached but disabled. */
final class JavaAgent {
  private static final String CLASS = "io.opentelemetry.javaagent.OpenTelemetryAgent";
  private static final String PACKAGE = "io.opentelemetry.javaagent.";

  private JavaAgent() {}

  /**
   * Whether the agent is active. Reads the global OpenTelemetry only if an agent is present, since
   * reading it sets it.
   */
  static boolean isTracing() {
    return ClassUtils.isPresent(CLASS, ClassLoader.getSystemClassLoader())
        && GlobalOpenTelemetry.get().getTracerProvider().getClass().getName().startsWith(PACKAGE);
  }

  /** Matches if an agent is active. */
  static final class Present implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return isTracing();
    }
  }

  /** Matches if no agent is active. */
  static final class Absent implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !isTracing();
    }
  }
}
