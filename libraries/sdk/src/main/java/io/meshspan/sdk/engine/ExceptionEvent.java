package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.ExceptionEventData;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Converts an exception to an event, as defined by the semantic conventions. */
final class ExceptionEvent {
  private static final AttributeKey<String> TYPE = AttributeKey.stringKey("exception.type");
  private static final AttributeKey<String> MESSAGE = AttributeKey.stringKey("exception.message");
  private static final AttributeKey<String> STACK = AttributeKey.stringKey("exception.stacktrace");

  private final SpanLimits limits;
  private Object[] attributes = FlatAttributes.allocate(AttributeLayout.empty());
  private int dropped;

  private ExceptionEvent(SpanLimits limits) {
    this.limits = limits;
  }

  /** Additional attributes override those of the exception. */
  static EventData of(Throwable thrown, Attributes more, long at, SpanLimits limits) {
    ExceptionEvent event = new ExceptionEvent(limits);
    event.describe(thrown);
    if (more != null) {
      more.forEach(event::put);
    }
    Attributes kept = new FlatAttributes(event.attributes);
    return ExceptionEventData.create(at, thrown, kept, kept.size() + event.dropped);
  }

  private void describe(Throwable thrown) {
    put(TYPE, thrown.getClass().getCanonicalName());
    try {
      put(MESSAGE, thrown.getMessage());
      StringWriter stack = new StringWriter();
      thrown.printStackTrace(new PrintWriter(stack));
      put(STACK, stack.toString());
    } catch (Throwable e) {
      // The exception's code failed, or its causes are too deeply nested: keep what was added.
    }
  }

  private void put(AttributeKey<?> key, Object value) {
    Object kept = AttributeLengthLimit.truncate(value, limits.getMaxAttributeValueLength());
    if (kept != null) {
      Object[] with = FlatAttributes.with(attributes, key, kept, limits.getMaxNumberOfAttributes());
      attributes = with == null ? attributes : with;
      dropped += with == null ? 1 : 0;
    }
  }
}
