package io.meshspan.spring;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;

/**
 * Removes the secrets of URLs from a span's name, attributes, events and status. Spring quotes URLs
 * in its exceptions, which reach every span above the failed call. Thread-safe.
 */
final class SanitizingSpan implements Span {
  private static final AttributeKey<String> MESSAGE = AttributeKey.stringKey("exception.message");
  private static final AttributeKey<String> STACK = AttributeKey.stringKey("exception.stacktrace");

  private final Span delegate;
  private final boolean isServer;

  /**
   * The description of a server span's error; null without an error. It is set when the span ends,
   * since an SDK cannot unset a status: see {@link #clearError}.
   */
  private volatile String error;

  private SanitizingSpan(Span delegate, boolean isServer) {
    this.delegate = delegate;
    this.isServer = isServer;
  }

  static Span of(Span span, SpanKind kind) {
    return span.isRecording() ? new SanitizingSpan(span, kind == SpanKind.SERVER) : span;
  }

  /** Withdraws the error of a server span, whose exception became a response with a 4xx status. */
  void clearError() {
    error = null;
  }

  @Override
  public Span setStatus(StatusCode code, String description) {
    String redacted = description == null ? "" : UrlRedactor.redact(description);
    if (isServer && code == StatusCode.ERROR) {
      error = redacted;
    } else {
      delegate.setStatus(code, redacted);
    }
    return this;
  }

  @Override
  public void end() {
    setErrorStatus();
    delegate.end();
  }

  @Override
  public void end(long timestamp, TimeUnit unit) {
    setErrorStatus();
    delegate.end(timestamp, unit);
  }

  private void setErrorStatus() {
    String description = error;
    if (description != null) {
      delegate.setStatus(StatusCode.ERROR, description);
    }
  }

  @Override
  public Span recordException(Throwable thrown, Attributes attributes) {
    if (thrown != null) {
      delegate.recordException(
          thrown, redactedTexts(thrown).putAll(AttributeSanitizer.sanitize(attributes)).build());
    }
    return this;
  }

  /** These override the texts that the SDK takes from the exception. */
  private static AttributesBuilder redactedTexts(Throwable thrown) {
    AttributesBuilder texts = Attributes.builder();
    try {
      texts.put(MESSAGE, UrlRedactor.redact(thrown.getMessage()));
      StringWriter stack = new StringWriter();
      thrown.printStackTrace(new PrintWriter(stack));
      return texts.put(STACK, UrlRedactor.redact(stack.toString()));
    } catch (Throwable e) { // from the exception's own code
      return texts.put(STACK, "");
    }
  }

  @Override
  public <T> Span setAttribute(AttributeKey<T> key, T value) {
    AttributeSanitizer.set(delegate, Span::setAttribute, key, value);
    return this;
  }

  @Override
  public Span addEvent(String name, Attributes attributes) {
    delegate.addEvent(UrlRedactor.redact(name), AttributeSanitizer.sanitize(attributes));
    return this;
  }

  @Override
  public Span addEvent(String name, Attributes attributes, long timestamp, TimeUnit unit) {
    delegate.addEvent(
        UrlRedactor.redact(name), AttributeSanitizer.sanitize(attributes), timestamp, unit);
    return this;
  }

  @Override
  public Span addLink(SpanContext linked, Attributes attributes) {
    delegate.addLink(linked, AttributeSanitizer.sanitize(attributes));
    return this;
  }

  @Override
  public Span updateName(String name) {
    delegate.updateName(UrlRedactor.redact(name));
    return this;
  }

  @Override
  public SpanContext getSpanContext() {
    return delegate.getSpanContext();
  }

  @Override
  public boolean isRecording() {
    return delegate.isRecording();
  }

  /** Stores the SDK's span, since a child shares the clock of a parent that the SDK recognizes. */
  @Override
  public Context storeInContext(Context context) {
    return delegate.storeInContext(context);
  }
}
