package io.meshspan.backend.receive.logs;

import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.runtime.MessageText;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A decoded log record.
 *
 * @param flags the lowest byte has W3C's trace flags
 */
public record ReceivedLog(
    Resource resource,
    String logger,
    long epochNanos,
    LogSeverity severity,
    String eventName,
    String body,
    List<Attribute> attributes,
    Optional<TraceId> trace,
    Optional<SpanId> span,
    int flags) {
  private static final int MAX_ATTRIBUTES = 32;
  private static final int MAX_MESSAGE_CHARS = 2_000;
  private static final int MAX_VALUE_CHARS = 256;
  private static final int MAX_STACK_CHARS = 16_000;
  private static final String CAUSED_BY = "\nCaused by: ";

  /** Whether it is an exception, or a warning or worse, of a trace that may be sampled. */
  boolean isKept() {
    return trace.isPresent()
        && (severity.isAtLeast(LogSeverity.WARN) || isException())
        && ((flags & 1) != 0 || flags == 0);
  }

  private boolean isException() {
    return !text(AttributeNames.EXCEPTION_TYPE).isEmpty()
        || !text(AttributeNames.EXCEPTION_MESSAGE).isEmpty();
  }

  /** The body or else the event's name, and the root exception. */
  MessageText withRootException() {
    String message = body.isEmpty() ? eventName : body;
    String stack = text(AttributeNames.EXCEPTION_STACKTRACE);
    int cause = stack.lastIndexOf(CAUSED_BY);
    if (cause < 0) {
      return new MessageText(
          message, text(AttributeNames.EXCEPTION_TYPE), text(AttributeNames.EXCEPTION_MESSAGE));
    }
    String[] line =
        stack.substring(cause + CAUSED_BY.length()).lines().findFirst().orElse("").split(":? ", 2);
    return new MessageText(message, line[0], line.length > 1 ? line[1] : "");
  }

  private String text(String key) {
    return Attributes.text(attributes, key);
  }

  Event toEvent() {
    List<Attribute> kept = new ArrayList<>();
    kept.add(Attribute.of(LogSpans.SEVERITY, severity.name()));
    if (!body.isEmpty()) {
      kept.add(Attribute.of(LogSpans.MESSAGE, Texts.shortened(body, MAX_MESSAGE_CHARS)));
    }
    if (!eventName.isEmpty()) {
      kept.add(Attribute.of("log.event_name", Texts.shortened(eventName, MAX_VALUE_CHARS)));
    }
    if (!logger.isEmpty()) {
      kept.add(Attribute.of("log.logger", Texts.shortened(logger, MAX_VALUE_CHARS)));
    }
    int dropped = 0;
    for (Attribute each : attributes) {
      String key = each.key();
      String text = each.value().text();
      if (kept.stream().anyMatch(other -> other.key().equals(key))) {
        dropped++;
      } else if (key.equals(AttributeNames.EXCEPTION_STACKTRACE)) {
        kept.add(Attribute.of(key, shortenedStack(text)));
      } else if (key.equals(AttributeNames.EXCEPTION_TYPE)
          || key.equals(AttributeNames.EXCEPTION_MESSAGE)) {
        kept.add(Attribute.of(key, Texts.shortened(text, MAX_MESSAGE_CHARS)));
      } else if (kept.size() < MAX_ATTRIBUTES && key.length() <= MAX_VALUE_CHARS) {
        kept.add(
            text.length() <= MAX_VALUE_CHARS
                ? each
                : Attribute.of(key, Texts.shortened(text, MAX_VALUE_CHARS)));
      } else {
        dropped++;
      }
    }
    return new Event(
        isException() ? LogSpans.EXCEPTION_EVENT : LogSpans.LOG_EVENT, epochNanos, kept, dropped);
  }

  /** Keeps the start, and Java's root cause or else the end, where Python has the exception. */
  private static String shortenedStack(String stack) {
    if (stack.length() <= MAX_STACK_CHARS) {
      return stack;
    }
    int half = MAX_STACK_CHARS / 2;
    int cause = stack.lastIndexOf(CAUSED_BY);
    int from = cause >= 0 ? cause : stack.indexOf('\n', stack.length() - half);
    return from < half
        ? Texts.shortened(stack, MAX_STACK_CHARS)
        : Texts.shortened(stack, half) + Texts.shortened(stack.substring(from), half);
  }
}
