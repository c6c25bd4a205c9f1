package io.meshspan.api.annotation;

import io.meshspan.api.core.SpanFamily;
import io.meshspan.api.core.SpanStart;
import io.meshspan.api.core.SpanType;
import io.meshspan.api.core.TypedSpan;
import io.opentelemetry.api.trace.SpanKind;
import java.util.function.Function;

/** Starts the spans of annotated methods whose name no family declares. */
final class PlainSpans extends SpanFamily<PlainSpans> {
  /** The metric attribute {@code meshspan.family} of these spans. */
  private static final String FAMILY = "other";

  PlainSpans(SpanStart start) {
    super(start);
  }

  @Override
  protected PlainSpans with(SpanStart other) {
    return new PlainSpans(other);
  }

  /** Returns a function that starts a span for the arguments of a call. */
  Function<Object[], TypedSpan<?>> named(String name) {
    SpanType type = SpanType.of(FAMILY, name, SpanKind.INTERNAL);
    PlainSpan off = new PlainSpan(type);
    return arguments -> isOff() ? off : new PlainSpan(type, start());
  }

  private static final class PlainSpan extends TypedSpan<PlainSpan> {
    PlainSpan(SpanType type) {
      super(type);
    }

    PlainSpan(SpanType type, SpanStart start) {
      super(type, start);
    }
  }
}
