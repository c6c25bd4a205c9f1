package io.meshspan.testing;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Instant;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats spans for failure messages, one per line. */
final class SpanText {
  private static final int MAX_LENGTH = 100;

  private SpanText() {}

  static String of(SpanData span) {
    StringBuilder text = new StringBuilder(span.getName()).append(' ');
    text.append(attributes(span.getAttributes()));
    if (isFailed(span)) {
      text.append(" ERROR ").append(truncate(span.getStatus().getDescription()));
    }
    for (EventData event : span.getEvents()) {
      text.append(", event ").append(event.getName()).append(' ');
      text.append(attributes(event.getAttributes()));
    }
    return text.toString().strip();
  }

  /** Adds a line with its node, its end and its trace. */
  static String withOrigin(SpanData span) {
    String node = OrderedSpans.nodeOf(span);
    return String.format(
        "%s%n    %sat %s, trace %s",
        of(span),
        node.isEmpty() ? "" : "on " + node + " ",
        Instant.EPOCH.plusNanos(span.getEndEpochNanos()),
        span.getTraceId());
  }

  static boolean isFailed(SpanData span) {
    return span.getStatus().getStatusCode() == StatusCode.ERROR;
  }

  static String attributes(Attributes attributes) {
    TreeMap<String, Object> sorted = new TreeMap<>();
    attributes.forEach((key, value) -> sorted.put(key.getKey(), value));
    return sorted.entrySet().stream()
        .map(each -> attribute(each.getKey(), each.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /** Strings are quoted. */
  static String attribute(String name, Object value) {
    return name + "=" + (value instanceof String text ? "\"" + truncate(text) + "\"" : value);
  }

  private static String truncate(String text) {
    String line = text.replace("\n", "\\n");
    return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "…" : line;
  }
}
