package io.meshspan.query.search;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.requests.StatusCodes;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Distinguishes long-lived streams, such as watches, from requests. The conventions have no
 * attribute for this, so it looks at messages, HTTP status, query string and method name.
 */
final class StreamingSpans {
  private static final Pattern METHOD =
      Pattern.compile("(?:.*/)?(?:Watch\\w*|Subscribe\\w*|\\w*Stream|\\w*KeepAlive)");
  private static final Pattern WATCHES =
      Pattern.compile(".*[?&](?:watch|follow)=(?:1|true)(?:&.*)?");
  private static final int SWITCHING_PROTOCOLS = 101;

  private StreamingSpans() {}

  static boolean isStream(Span span) {
    for (Attribute attribute : span.attributes()) {
      String value = attribute.value().text();
      boolean isStream =
          switch (attribute.key()) {
            case "rpc.method" -> METHOD.matcher(value).matches();
            case "url.query" -> WATCHES.matcher("?" + value).matches();
            case "url.full", "http.url", "http.target" -> WATCHES.matcher(value).matches();
            case "http.response.header.content-type" -> value.contains("text/event-stream");
            default -> false;
          };
      if (isStream) {
        return true;
      }
    }
    return StatusCodes.http(SpanFields.of(span)) == SWITCHING_PROTOCOLS || hasMessages(span);
  }

  /** Whether two messages have the same direction. A unary RPC has one in each. */
  private static boolean hasMessages(Span span) {
    Set<String> directions = new HashSet<>();
    for (Event event : span.events()) {
      if (event.name().equals("message") || event.name().equals("rpc.message")) {
        Optional<String> direction = direction(event);
        if (direction.isPresent() && !directions.add(direction.get())) {
          return true;
        }
      }
    }
    return false;
  }

  private static Optional<String> direction(Event event) {
    for (Attribute attribute : event.attributes()) {
      if (attribute.key().equals("message.type") || attribute.key().equals("rpc.message.type")) {
        return Optional.of(attribute.value().text());
      }
    }
    return Optional.empty();
  }
}
