package io.meshspan.spring;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The parent of work that is not traced, such as a health probe. It is not sampled, so other
 * services drop its calls. A fixed span ID marks it for samplers that ignore the parent, since
 * Micrometer's bridge keeps little else of a context.
 */
final class UntracedContext {
  private static final String SPAN_ID = "ffffffffffffffff";

  private UntracedContext() {}

  static SpanContext create() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return SpanContext.create(
        TraceId.fromLongs(random.nextLong(1, Long.MAX_VALUE), random.nextLong()),
        SPAN_ID,
        TraceFlags.getDefault(),
        TraceState.getDefault());
  }

  static boolean isUntraced(Context context) {
    SpanContext parent = Span.fromContext(context).getSpanContext();
    return !parent.isSampled() && !parent.isRemote() && parent.getSpanId().equals(SPAN_ID);
  }
}
