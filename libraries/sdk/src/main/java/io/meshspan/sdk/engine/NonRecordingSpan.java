package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;

/** An unsampled span: it only propagates its context. */
final class NonRecordingSpan extends LocalSpanContext implements Span {
  NonRecordingSpan(SpanContext parent, SpanIdentifiers chosen, TraceState state) {
    super(parent, chosen, false, state);
  }

  @Override
  public SpanContext getSpanContext() {
    return this;
  }

  @Override
  public Context storeInContext(Context context) {
    return SpanInContext.of(context, this);
  }

  @Override
  public boolean isRecording() {
    return false;
  }

  @Override
  public <T> Span setAttribute(AttributeKey<T> key, T value) {
    return this;
  }

  // Overrides the default methods, which would create an attribute key.

  @Override
  public Span setAttribute(String key, String value) {
    return this;
  }

  @Override
  public Span setAttribute(String key, long value) {
    return this;
  }

  @Override
  public Span setAttribute(String key, double value) {
    return this;
  }

  @Override
  public Span setAttribute(String key, boolean value) {
    return this;
  }

  @Override
  public Span addEvent(String name, Attributes attributes) {
    return this;
  }

  @Override
  public Span addEvent(String name, Attributes attributes, long timestamp, TimeUnit unit) {
    return this;
  }

  @Override
  public Span setStatus(StatusCode code, String description) {
    return this;
  }

  @Override
  public Span recordException(Throwable exception, Attributes attributes) {
    return this;
  }

  @Override
  public Span updateName(String name) {
    return this;
  }

  @Override
  public void end() {
    // Not recorded.
  }

  @Override
  public void end(long timestamp, TimeUnit unit) {
    // Not recorded.
  }
}
