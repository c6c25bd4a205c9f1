package io.meshspan.sdk.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.sdk.otlp.StatusMessage;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text from a receiver, which is untrusted and goes into the application's log. */
final class ReceiverText {
  /** Enough for a reason with an example, and still one line of a log. */
  private static final int MAX_LENGTH = 500;

  /** A status that is cut off cannot be decoded, so this is far more than is shown. */
  private static final int MAX_BODY_BYTES = 64 << 10;

  /** Line breaks, a terminal's escapes, and marks that reverse the direction of text. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}]+");

  private static final Pattern JSON_MESSAGE =
      Pattern.compile("\"(?:message|error)\"\\s*+:\\s*+\"((?:[^\"\\\\]++|\\\\.){0,200})");

  /** The body of a response. */
  interface Body {
    byte[] read(int maxBytes) throws IOException;
  }

  private ReceiverText() {}

  /** One line of bounded length, without control characters. */
  static String printable(String text) {
    String line = UNPRINTABLE.matcher(text).replaceAll(" ").strip();
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + "…";
  }

  /** The reason in the body of an error; empty for a web page, or if it cannot be read. */
  static String reason(String contentType, Body body) {
    try {
      if (contentType.contains("protobuf")) {
        return StatusMessage.read(body.read(MAX_BODY_BYTES));
      } else if (contentType.contains("json")) {
        Matcher message = JSON_MESSAGE.matcher(new String(body.read(MAX_BODY_BYTES), UTF_8));
        return message.find() ? message.group(1).replace("\\\"", "\"") : "";
      }
      boolean isText = contentType.isEmpty() || contentType.startsWith("text/plain");
      return isText ? new String(body.read(MAX_BODY_BYTES), UTF_8) : "";
    } catch (IOException e) {
      return ""; // the status matters more
    }
  }
}
