package io.meshspan.spring;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;

/** Starts a {@link SanitizingSpan}, or no span in an {@link UntracedContext}. */
final class SanitizingSpanBuilder implements SpanBuilder {
  private final SpanBuilder delegate;
  private Context parent; // null selects the current one
  private SpanKind kind = SpanKind.INTERNAL;

  SanitizingSpanBuilder(SpanBuilder delegate) {
    this.delegate = delegate;
  }

  @Override
  public Span startSpan() {
    Context context = parent == null ? Context.current() : parent;
    return UntracedContext.isUntraced(context)
        ? Span.fromContext(context)
        : SanitizingSpan.of(delegate.startSpan(), kind);
  }

  @Override
  public SpanBuilder setParent(Context context) {
    parent = context;
    delegate.setParent(context);
    return this;
  }

  @Override
  public SpanBuilder setNoParent() {
    parent = Context.root();
    delegate.setNoParent();
    return this;
  }

  @Override
  public SpanBuilder setSpanKind(SpanKind spanKind) {
    kind = spanKind;
    delegate.setSpanKind(spanKind);
    return this;
  }

  @Override
  public SpanBuilder setStartTimestamp(long timestamp, TimeUnit unit) {
    delegate.setStartTimestamp(timestamp, unit);
    return this;
  }

  @Override
  public SpanBuilder addLink(SpanContext linked) {
    delegate.addLink(linked);
    return this;
  }

  @Override
  public SpanBuilder addLink(SpanContext linked, Attributes attributes) {
    delegate.addLink(linked, AttributeSanitizer.sanitize(attributes));
    return this;
  }

  @Override
  public <T> SpanBuilder setAttribute(AttributeKey<T> key, T value) {
    AttributeSanitizer.set(delegate, SpanBuilder::setAttribute, key, value);
    return this;
  }

  @Override
  public SpanBuilder setAttribute(String key, String value) {
    return setAttribute(AttributeKey.stringKey(key), value);
  }

  @Override
  public SpanBuilder setAttribute(String key, long value) {
    delegate.setAttribute(key, value);
    return this;
  }

  @Override
  public SpanBuilder setAttribute(String key, double value) {
    delegate.setAttribute(key, value);
    return this;
  }

  @Override
  public SpanBuilder setAttribute(String key, boolean value) {
    delegate.setAttribute(key, value);
    return this;
  }
}
