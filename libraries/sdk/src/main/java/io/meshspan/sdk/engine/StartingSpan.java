package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import java.util.concurrent.TimeUnit;

/** Builds a span. Not thread-safe. */
final class StartingSpan implements SpanBuilder {
  final SpanOrigin origin;
  final String name;
  SpanKind kind = SpanKind.INTERNAL;
  Object[] attributes;
  SpanDetails details;
  private Context parent; // null for the current context
  private long startNanos; // 0 for now

  StartingSpan(EngineTracer tracer, String name) {
    this.name = name;
    origin = tracer.origin();
  }

  @Override
  public SpanBuilder setParent(Context context) {
    if (context != null) {
      parent = context;
    }
    return this;
  }

  @Override
  public SpanBuilder setNoParent() {
    parent = Context.root();
    return this;
  }

  @Override
  public SpanBuilder addLink(SpanContext to) {
    return addLink(to, Attributes.empty());
  }

  @Override
  public SpanBuilder addLink(SpanContext to, Attributes linkAttributes) {
    if (SpanDetails.isLink(to, linkAttributes)) {
      details().add(SpanDetails.link(to, linkAttributes, origin.limits()), origin.limits());
    }
    return this;
  }

  private SpanDetails details() {
    if (details == null) {
      details = new SpanDetails();
    }
    return details;
  }

  @Override
  public SpanBuilder setAttribute(String key, String value) {
    return setAttribute(AttributeKey.stringKey(key), value);
  }

  @Override
  public SpanBuilder setAttribute(String key, long value) {
    return setAttribute(AttributeKey.longKey(key), value);
  }

  @Override
  public SpanBuilder setAttribute(String key, double value) {
    return setAttribute(AttributeKey.doubleKey(key), value);
  }

  @Override
  public SpanBuilder setAttribute(String key, boolean value) {
    return setAttribute(AttributeKey.booleanKey(key), value);
  }

  @Override
  public <T> SpanBuilder setAttribute(AttributeKey<T> key, T value) {
    if (key != null && value != null && !key.getKey().isEmpty()) {
      put(key, value);
    }
    return this;
  }

  private void put(AttributeKey<?> key, Object value) {
    Object kept = AttributeLengthLimit.truncate(value, origin.maxValueLength());
    if (kept == null) {
      return;
    }
    Object[] entries = attributes == null ? origin.engine().noAttributes() : attributes;
    Object[] with = FlatAttributes.with(entries, key, kept, origin.maxAttributes());
    if (with == null) {
      details().dropAttribute();
    } else {
      attributes = with;
    }
  }

  @Override
  public SpanBuilder setSpanKind(SpanKind spanKind) {
    if (spanKind != null) {
      kind = spanKind;
    }
    return this;
  }

  @Override
  public SpanBuilder setStartTimestamp(long timestamp, TimeUnit unit) {
    if (timestamp >= 0 && unit != null) {
      startNanos = unit.toNanos(timestamp);
    }
    return this;
  }

  @Override
  public Span startSpan() {
    Context within = parent == null ? Context.current() : parent;
    Span above = Span.fromContext(within);
    SpanContext ids = above.getSpanContext();
    HeadSampling sampling = origin.engine().sampling();
    if (!sampling.isParentOnly()) {
      return startWithSampler(sampling, within, above);
    }
    return sampling.isSampled(ids)
        ? recorded(within, above, LocalSpanContext.unlessPlain(ids))
        : new NonRecordingSpan(ids, null, ids.getTraceState());
  }

  private Span startWithSampler(HeadSampling sampling, Context within, Span above) {
    SpanContext ids = above.getSpanContext();
    LocalSpanContext chosen = new LocalSpanContext(ids, null, false, ids.getTraceState());
    HeadSampling.Decision decision =
        sampling.decide(within, !ids.isValid(), chosen.getTraceId(), this);
    if (decision.decision() == SamplingDecision.DROP) {
      return new NonRecordingSpan(ids, chosen, decision.state());
    }
    decision.attributes().forEach(this::put);
    boolean isSampled = decision.decision() == SamplingDecision.RECORD_AND_SAMPLE;
    return recorded(within, above, new LocalSpanContext(ids, chosen, isSampled, decision.state()));
  }

  private Span recorded(Context within, Span above, LocalSpanContext context) {
    RecordedSpan span = new RecordedSpan(origin, name, kind, above, context, startNanos);
    span.begin(attributes, details);
    attributes = null; // further spans of this builder start without them
    details = null;
    origin.engine().processors().started(within, span);
    return span;
  }
}
