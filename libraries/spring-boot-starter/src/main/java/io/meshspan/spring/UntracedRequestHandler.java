package io.meshspan.spring;

import io.micrometer.observation.Observation;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.TracingObservationHandler;
import io.opentelemetry.api.trace.SpanContext;
import java.util.function.Predicate;

/**
 * Excludes requests such as health probes, and everything they cause, from traces. Their metrics
 * are kept.
 */
final class UntracedRequestHandler implements TracingObservationHandler<Observation.Context> {
  private final Tracer tracer;
  private final Predicate<Observation.Context> isExcluded;

  UntracedRequestHandler(Tracer tracer, Predicate<Observation.Context> isExcluded) {
    this.tracer = tracer;
    this.isExcluded = isExcluded;
  }

  /** Asked before each callback. The answer must not change once a handler has started a span. */
  @Override
  public boolean supportsContext(Observation.Context context) {
    TracingContext tracing = context.get(TracingContext.class);
    return (tracing != null && tracing.getSpan() != null)
        ? context.containsKey(UntracedRequestHandler.class)
        : isSecurityWithoutRequest(context) || isExcluded.test(context);
  }

  /** Without a request's span, each of Spring Security's observations would be a trace. */
  private boolean isSecurityWithoutRequest(Observation.Context context) {
    return context.getName() != null
        && context.getName().startsWith("spring.security.")
        && getParentSpan(context) == null
        && tracer.currentSpan() == null;
  }

  @Override
  public void onStart(Observation.Context context) {
    SpanContext untraced = UntracedContext.create();
    TraceContext parent =
        tracer
            .traceContextBuilder()
            .traceId(untraced.getTraceId())
            .spanId(untraced.getSpanId())
            .sampled(false)
            .build();
    context.put(UntracedRequestHandler.class, true);
    getTracingContext(context).setSpan(tracer.spanBuilder().setParent(parent).start());
  }

  @Override
  public void onStop(Observation.Context context) {
    endSpan(context, getRequiredSpan(context));
  }

  @Override
  public Tracer getTracer() {
    return tracer;
  }
}
