package io.meshspan.sdk.engine;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;

/**
 * A context entry for a local span, with half the memory of OpenTelemetry's. A new span replaces
 * the previous one instead of wrapping it, so that chains do not grow. Immutable.
 */
final class SpanInContext implements Context {
  private static final ContextKey<?> SPAN = captureKey();

  private final Context others; // never a SpanInContext
  private final Span span;

  private SpanInContext(Context others, Span span) {
    this.others = others;
    this.span = span;
  }

  static Context of(Context context, Span span) {
    if (context instanceof SpanInContext current) {
      return current.span == span ? current : new SpanInContext(current.others, span);
    }
    return new SpanInContext(context, span);
  }

  @Override
  @SuppressWarnings("unchecked") // the key is only used for spans
  public <V> V get(ContextKey<V> key) {
    return key == SPAN ? (V) span : others.get(key);
  }

  @Override
  public <V> Context with(ContextKey<V> key, V value) {
    return key == SPAN ? others.with(key, value) : new SpanInContext(others.with(key, value), span);
  }

  @Override
  public String toString() {
    return "{" + SPAN + "=" + span + "} over " + others;
  }

  /** OpenTelemetry's key is private, but passed to any context that stores a span. */
  private static ContextKey<?> captureKey() {
    KeyCapture capture = new KeyCapture();
    Span.getInvalid().storeInContext(capture);
    return capture.key;
  }

  private static final class KeyCapture implements Context {
    private ContextKey<?> key;

    @Override
    public <V> V get(ContextKey<V> anyKey) {
      return null;
    }

    @Override
    public <V> Context with(ContextKey<V> spanKey, V value) {
      key = spanKey;
      return this;
    }
  }
}
