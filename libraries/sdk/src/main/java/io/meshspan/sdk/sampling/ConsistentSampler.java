package io.meshspan.sdk.sampling;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;

/**
 * Samples root spans by comparing the trace's randomness with the threshold that a policy returns
 * for the operation. Records the threshold in the trace state ({@code ot=th:…}). Child spans follow
 * their parent.
 *
 * <p>The randomness is the last 56 bits of the trace ID, unless the trace state has another value.
 * It is the same on every node, so the traces that one sampler keeps are a subset of those that any
 * sampler with a lower threshold keeps.
 */
final class ConsistentSampler implements Sampler {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final SamplingResult DROPPED = SamplingResult.drop();
  private static final SamplingResult SAMPLED = SamplingResult.recordAndSample();

  private final SamplingPolicy policy;
  private final AtomicBoolean isIgnoredRandomnessLogged = new AtomicBoolean();
  // Benign race: the object is immutable, and most traces have the same threshold as the one
  // before.
  private SampledTrace lastSampled = new SampledTrace(RejectionThreshold.KEEPS_ALL, false);

  ConsistentSampler(SamplingPolicy policy) {
    this.policy = policy;
  }

  @Override
  public SamplingResult shouldSample(
      Context parent,
      String traceId,
      String name,
      SpanKind kind,
      Attributes attributes,
      List<LinkData> links) {
    SpanContext parentContext = Span.fromContext(parent).getSpanContext();
    if (parentContext.isValid()) {
      if (!parentContext.isSampled()) {
        return DROPPED;
      }
      policy.traceContinued();
      return SAMPLED;
    }
    RejectionThreshold threshold = policy.threshold(name);
    TraceState state = parentContext.getTraceState();
    boolean isSampled = threshold.keeps(SamplingState.randomness(state, traceId));
    policy.traceStarted(name, isSampled);
    if (!isSampled) {
      return DROPPED;
    }
    return state.isEmpty() ? sampled(threshold) : new SampledTrace(threshold, true);
  }

  private SamplingResult sampled(RejectionThreshold threshold) {
    SampledTrace last = lastSampled;
    if (last.threshold.value() != threshold.value()) {
      last = new SampledTrace(threshold, false);
      lastSampled = last;
    }
    return last;
  }

  @Override
  public String getDescription() {
    return "meshspan{" + policy.description() + "}";
  }

  @Override
  public String toString() {
    return getDescription();
  }

  /**
   * The result for a sampled root span, with the threshold in its trace state.
   *
   * <p>OpenTelemetry's span engine does not pass a root span's trace state to samplers, but keeps
   * it. A random value in it was then not used, contradicts the threshold, and is removed.
   */
  private final class SampledTrace implements SamplingResult {
    private final RejectionThreshold threshold;
    private final boolean isStateKnown;
    private final TraceState defaultState;

    SampledTrace(RejectionThreshold threshold, boolean isStateKnown) {
      this.threshold = threshold;
      this.isStateKnown = isStateKnown;
      this.defaultState = SamplingState.with(threshold, TraceState.getDefault());
    }

    @Override
    public SamplingDecision getDecision() {
      return SamplingDecision.RECORD_AND_SAMPLE;
    }

    @Override
    public Attributes getAttributes() {
      return Attributes.empty();
    }

    @Override
    public TraceState getUpdatedTraceState(TraceState before) {
      if (before.isEmpty()) {
        return defaultState;
      }
      TraceState after = SamplingState.with(threshold, before);
      if (isStateKnown || !SamplingState.hasRandomness(before)) {
        return after;
      }
      if (isIgnoredRandomnessLogged.compareAndSet(false, true)) {
        LOGGER.warning(
            "The random value in a trace state (ot=rv:…) is ignored: OpenTelemetry's span engine"
                + " does not pass it to samplers. Set MESHSPAN_SPAN_ENGINE=meshspan.");
      }
      return SamplingState.withoutRandomness(after);
    }
  }
}
