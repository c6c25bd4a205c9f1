package io.meshspan.spring;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Redacts the URLs in attributes, and restores the integers that observations record as text. */
final class AttributeSanitizer {
  /** Integers in OpenTelemetry's conventions, including the older names that Spring uses. */
  private static final Set<String> INTEGERS =
      Set.of(
          "http.response.status_code",
          "http.status_code",
          "server.port",
          "client.port",
          "network.peer.port",
          "net.peer.port",
          "net.sock.peer.port",
          "db.redis.database_index",
          "messaging.batch.message_count",
          "messaging.kafka.offset",
          "messaging.kafka.message.offset",
          "messaging.kafka.source.partition",
          "messaging.rabbitmq.message.delivery_tag");

  private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");

  private AttributeSanitizer() {}

  /** Sets an attribute of a span or a builder. */
  interface Setter<R> {
    <T> void set(R receiver, AttributeKey<T> key, T value);
  }

  @SuppressWarnings("unchecked") // a value keeps its type
  static <R, T> void set(R receiver, Setter<R> setter, AttributeKey<T> key, T value) {
    if (key != null && value instanceof String text) {
      if (INTEGERS.contains(key.getKey()) && INTEGER.matcher(text).matches()) {
        setter.set(receiver, AttributeKey.longKey(key.getKey()), Long.valueOf(text));
      } else {
        setter.set(receiver, key, (T) UrlRedactor.redact(text));
      }
    } else if (value instanceof List<?> values) {
      setter.set(receiver, key, (T) values.stream().map(AttributeSanitizer::redact).toList());
    } else {
      setter.set(receiver, key, value);
    }
  }

  private static Object redact(Object element) {
    return element instanceof String text ? UrlRedactor.redact(text) : element;
  }

  /** Returns no attributes for null. */
  @SuppressWarnings("unchecked") // each value has the type of its key
  static Attributes sanitize(Attributes attributes) {
    if (attributes == null || attributes.isEmpty()) {
      return Attributes.empty();
    }
    AttributesBuilder sanitized = Attributes.builder();
    attributes.forEach(
        (key, value) -> set(sanitized, AttributesBuilder::put, (AttributeKey<Object>) key, value));
    return sanitized.build();
  }
}
