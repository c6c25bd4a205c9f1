package io.meshspan.api.core;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.StatusCode;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Records an exception on a span, even if its own code fails. */
final class ExceptionRecorder {
  private static final AttributeKey<String> MESSAGE = AttributeKey.stringKey("exception.message");
  private static final AttributeKey<String> STACK = AttributeKey.stringKey("exception.stacktrace");

  private ExceptionRecorder() {}

  static void record(StartedSpan started, Throwable failure) {
    started.put(SpanType.ERROR_TYPE, typeOf(failure));
    String message = messageOf(failure);
    String truncated = Checks.truncate(started.telemetry, started.type.name(), message);
    started.guarded(() -> started.span.setStatus(StatusCode.ERROR, truncated));
    started.guarded(
        () -> {
          if (!started.telemetry.isNewFailure(
              failure, started.span.getSpanContext().getTraceId())) {
            return;
          }
          if (message.length() <= TypedSpan.MAX_TEXT_LENGTH) {
            started.span.recordException(failure);
          } else { // the stack trace starts with the message: both are truncated
            started.span.recordException(
                failure, Attributes.of(MESSAGE, truncated, STACK, stackOf(started, failure)));
          }
        });
  }

  /** The value of {@code error.type}, equal to that of {@code exception.type}. */
  static String typeOf(Throwable failure) {
    String name = failure.getClass().getCanonicalName();
    return name == null ? failure.getClass().getName() : name; // for local and anonymous classes
  }

  /** Empty if there is none, or if the exception's code fails or recurses endlessly. */
  private static String messageOf(Throwable failure) {
    try {
      String message = failure.getMessage();
      return message == null ? "" : message;
    } catch (Throwable e) {
      return "";
    }
  }

  private static String stackOf(StartedSpan started, Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return Checks.truncate(started.telemetry, started.type.name(), text.toString());
  }
}
