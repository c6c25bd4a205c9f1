package io.meshspan.sdk.redaction;

import io.meshspan.sdk.otlp.DelegatingSpan;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.SpanData;

/**
 * An ended span without sensitive values. It is redacted when its data is first read: usually by
 * the exporting thread. Thread-safe.
 */
final class RedactedSpan extends DelegatingSpan {
  private final Redactor redactor;
  private SpanData data; // benign race: equal values

  RedactedSpan(ReadableSpan span, Redactor redactor) {
    super(span);
    this.redactor = redactor;
  }

  @Override
  public SpanData toSpanData() {
    SpanData redacted = data;
    if (redacted == null) {
      redacted = redactor.redacted(super.toSpanData());
      data = redacted;
    }
    return redacted;
  }

  @Override
  public SpanContext getSpanContext() {
    return redactor.redacted(super.getSpanContext());
  }

  @Override
  public String getName() {
    return toSpanData().getName();
  }

  @Override
  public <T> T getAttribute(AttributeKey<T> key) {
    return toSpanData().getAttributes().get(key);
  }

  @Override
  public Attributes getAttributes() {
    return toSpanData().getAttributes();
  }
}
