package io.meshspan.model.runtime;

import static io.meshspan.model.names.AttributeNames.CODE_FUNCTION_NAME;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_AGE;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_COUNT;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_ID;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_IDLE_TIME;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_LEVEL;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_ORIGIN;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_SERIES_AGE;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_SERIES_COUNT;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_SERIES_INTERVALS;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_TOTAL;
import static io.meshspan.model.names.AttributeNames.THREAD_NAME;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.EnumValues;

/**
 * A {@code runtime.message}. Times are in epoch nanoseconds.
 *
 * @param count the events since the previous report
 * @param total the events since {@code firstAt}, the first one in this process
 */
public record MessageReport(
    String id,
    String level,
    String origin,
    MessageText text,
    String function,
    String thread,
    long count,
    long total,
    long firstAt,
    long lastAt,
    Series series) {
  /** The latest events that belong together, and in how many five-second intervals they were. */
  public record Series(long since, long count, long intervals) {}

  public static MessageReport read(long at, SpanFields span) {
    return new MessageReport(
        span.text(RUNTIME_MESSAGE_ID),
        span.text(RUNTIME_MESSAGE_LEVEL),
        span.text(RUNTIME_MESSAGE_ORIGIN),
        MessageText.read(span),
        span.text(CODE_FUNCTION_NAME),
        span.text(THREAD_NAME),
        span.count(RUNTIME_MESSAGE_COUNT),
        span.count(RUNTIME_MESSAGE_TOTAL),
        at - Math.max(0, span.nanos(RUNTIME_MESSAGE_AGE)),
        at - Math.max(0, span.nanos(RUNTIME_MESSAGE_IDLE_TIME)),
        new Series(
            at - Math.max(0, span.nanos(RUNTIME_MESSAGE_SERIES_AGE)),
            span.count(RUNTIME_MESSAGE_SERIES_COUNT),
            span.count(RUNTIME_MESSAGE_SERIES_INTERVALS)));
  }

  /** Whether the process had not logged it before the current series. */
  public boolean isFirstSeries() {
    return total <= series.count();
  }

  /** Whether it is plain information that has not repeated for three intervals. */
  public boolean isRareInformation() {
    return level.equals(EnumValues.RUNTIME_MESSAGE_LEVEL_INFO)
        && text.exceptionType().isEmpty()
        && series.intervals() < 3;
  }

  /** Its text, or its call site if no word of the text was kept. */
  public String quoted() {
    String quoted = text.quoted();
    return quoted.isEmpty() ? "a message in " + CodeNames.ofFunction(function) : quoted;
  }
}
