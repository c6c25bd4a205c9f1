package io.meshspan.sdk.inflight;

import java.util.Locale;

/**
 * Spans or scopes that were garbage-collected before they were ended, grouped by kind and span
 * name.
 *
 * @param kind what leaked
 * @param spanName the name of the span
 * @param times how many have leaked
 * @param thread the thread on which the last one was started, as in {@link OpenSpan#thread}
 * @param startedAt the innermost application frames of the start; empty until a second one leaks,
 *     since locations are only recorded after the first
 */
public record Leak(Kind kind, String spanName, long times, String thread, String startedAt) {
  /** What leaked. */
  public enum Kind {
    /** A span was never ended, and is not exported. */
    SPAN_NEVER_ENDED,
    /** A scope was never closed: later spans of the thread become children of its span. */
    SCOPE_NEVER_CLOSED;

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
