package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.List;
import java.util.Objects;

/** Calls the sampler with the same arguments as OpenTelemetry's SDK. */
final class HeadSampling {
  /** Marks the trace ID of a root span as random, which probability samplers may rely on. */
  private static final Span RANDOM_TRACE = randomTrace(TraceState.getDefault());

  /** {@code Context.root()} would make OpenTelemetry ignore wrappers from the SDK's start on. */
  private static final Context EMPTY = ContextStorage.defaultStorage().root();

  private static final Context ROOT = EMPTY.with(RANDOM_TRACE);

  /** The sampler's decision, with the trace state for the new span. */
  record Decision(SamplingDecision decision, Attributes attributes, TraceState state) {}

  private final Sampler sampler;
  private final PluginFailures failures;
  private final boolean isParentOnly;
  private final boolean rootsAreSampled;
  private final boolean childrenFollow;

  HeadSampling(Sampler sampler, PluginFailures failures) {
    this.sampler = sampler;
    this.failures = failures;
    childrenFollow =
        sampler.equals(Sampler.parentBased(Sampler.alwaysOn()))
            || sampler.equals(Sampler.parentBased(Sampler.alwaysOff()));
    rootsAreSampled =
        sampler.equals(Sampler.alwaysOn())
            || sampler.equals(Sampler.parentBased(Sampler.alwaysOn()));
    isParentOnly = rootsAreSampled || childrenFollow || sampler.equals(Sampler.alwaysOff());
  }

  /**
   * Whether the sampler is a standard one that depends only on the parent. It need not be called,
   * and the trace ID need not be formatted.
   */
  boolean isParentOnly() {
    return isParentOnly;
  }

  /** The decision of such a sampler. The parent is invalid for a root span. */
  boolean isSampled(SpanContext parent) {
    return (childrenFollow && parent.isValid()) ? parent.isSampled() : rootsAreSampled;
  }

  private static Span randomTrace(TraceState state) {
    return Span.wrap(
        SpanContext.create(
            TraceId.getInvalid(),
            SpanId.getInvalid(),
            TraceFlags.builder().setRandomTraceId(true).build(),
            state));
  }

  /** Calls the sampler. Drops the span if the sampler or its result throws. */
  Decision decide(Context parent, boolean isRoot, String traceId, StartingSpan span) {
    Context samplerContext = parent;
    TraceState state = Span.fromContext(parent).getSpanContext().getTraceState();
    if (isRoot) { // the trace state may contain the random value to use
      samplerContext =
          parent == EMPTY ? ROOT : parent.with(state.isEmpty() ? RANDOM_TRACE : randomTrace(state));
    }
    try {
      SamplingResult result =
          sampler.shouldSample(
              samplerContext,
              traceId,
              span.name,
              span.kind,
              span.attributes == null ? Attributes.empty() : new FlatAttributes(span.attributes),
              span.details == null ? List.of() : span.details.links());
      return new Decision(
          Objects.requireNonNull(result.getDecision()),
          Objects.requireNonNull(result.getAttributes()),
          Objects.requireNonNull(result.getUpdatedTraceState(state)));
    } catch (Throwable e) {
      failures.add(sampler, e);
      return new Decision(SamplingDecision.DROP, Attributes.empty(), state);
    }
  }
}
