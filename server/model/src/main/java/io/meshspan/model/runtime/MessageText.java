package io.meshspan.model.runtime;

import static io.meshspan.model.names.AttributeNames.EXCEPTION_MESSAGE;
import static io.meshspan.model.names.AttributeNames.EXCEPTION_TYPE;
import static io.meshspan.model.names.AttributeNames.RUNTIME_MESSAGE_TEXT;

import io.meshspan.model.consumers.SpanFields;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a process said: a message, its root exception, or both. Absent texts are "". */
public record MessageText(String text, String exceptionType, String exceptionMessage) {
  /** Many programs log an exception as a part of the text, to leave out its stack. */
  private static final Pattern QUOTED_EXCEPTION = Pattern.compile("\\b[A-Z]\\w*(Exception|Error):");

  /** A number that differs between events, unlike an error code or a part of a name. */
  private static final Pattern QUANTITY =
      Pattern.compile(
          "(?i)(?<=[ =(])(?<!(?:state|http|error|code|status):?[ =])\\d++(?!\\.\\d++\\.)(?:\\.\\d++)?");

  private static final Pattern APPENDED_CODES = Pattern.compile("(?<=\\S) \\[[\\w ,-]++]$");

  static MessageText read(SpanFields span) {
    return new MessageText(
        span.text(RUNTIME_MESSAGE_TEXT), span.text(EXCEPTION_TYPE), span.text(EXCEPTION_MESSAGE));
  }

  /** For example {@code "Cannot append" (IOException: Disk quota exceeded)}; "" without words. */
  public String quoted() {
    String exception = CodeNames.ofClass(exceptionType);
    if (!exception.isEmpty() && hasWords(exceptionMessage) && !text.contains(exceptionMessage)) {
      exception += ": " + CodeNames.line(exceptionMessage, 220);
    }
    if (!hasWords(text)) {
      return exception;
    }
    String quote = '"' + CodeNames.line(text, Math.max(80, 300 - exception.length())) + '"';
    return exception.isEmpty() ? quote : quote + " (" + exception + ")";
  }

  /** The exception's message without the error codes after it, which may be a wrapper's. */
  public String exceptionWording() {
    return APPENDED_CODES.matcher(exceptionMessage).replaceFirst("");
  }

  /** Identifies an exception wherever it is logged. Empty without a message. */
  public Optional<String> exceptionKey() {
    return hasWords(exceptionMessage)
        ? Optional.of(exceptionType + QUANTITY.matcher(exceptionMessage).replaceAll("…"))
        : Optional.empty();
  }

  private static boolean hasWords(String text) {
    return text.chars().anyMatch(Character::isLetterOrDigit);
  }

  public boolean hasException() {
    return !exceptionType.isEmpty() || QUOTED_EXCEPTION.matcher(text).find();
  }
}
