package io.meshspan.testing;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.function.Predicate;

/**
 * An asserted property of a span.
 *
 * @param text completes "a span with …"
 * @param test checks a span
 */
record Condition(String text, Predicate<SpanData> test) {
  boolean holds(SpanData span) {
    return test.test(span);
  }
}
