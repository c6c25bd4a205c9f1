package io.meshspan.sdk.redaction;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.AttributeType;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Removes sensitive values from spans and resources. Immutable. */
final class Redactor {
  private final SensitiveKeys keys;
  private final int maxLength;
  private final RedactedValue replacement;
  private final Optional<StrictFilter> strict;

  /** The maximum length of attribute values is in characters. */
  Redactor(SensitiveKeys keys, int maxLength, RedactedValue replacement) {
    this(keys, maxLength, replacement, Optional.empty());
  }

  Redactor(
      SensitiveKeys keys, int maxLength, RedactedValue replacement, Optional<StrictFilter> strict) {
    this.strict = strict;
    this.keys = keys;
    this.maxLength = maxLength;
    this.replacement = replacement;
  }

  /** Returns the same object if nothing is sensitive, and privacy is not strict. Never throws. */
  SpanData redacted(SpanData span) {
    SpanData redacted = withoutSensitive(span);
    try {
      return strict.isEmpty() ? redacted : strict.get().apply(redacted);
    } catch (RuntimeException e) { // a value that does not have its key's type
      return strict.orElseThrow().apply(RedactedSpanData.withoutAttributes(span));
    }
  }

  SpanContext redacted(SpanContext context) {
    return strict.isEmpty() ? context : StrictSpanData.withoutVendorState(context);
  }

  private SpanData withoutSensitive(SpanData span) {
    try {
      Finder finder = new Finder(keys);
      span.getAttributes().forEach(finder);
      for (EventData event : span.getEvents()) {
        event.getAttributes().forEach(finder);
      }
      for (LinkData link : span.getLinks()) {
        link.getAttributes().forEach(finder);
      }
      return finder.values.isEmpty()
          ? span
          : redacted(span, SensitiveValues.of(finder.values, maxLength, replacement));
    } catch (RuntimeException e) { // a failing implementation of Attributes
      return RedactedSpanData.withoutAttributes(span);
    }
  }

  private SpanData redacted(SpanData span, SensitiveValues sensitive) {
    StatusData status = span.getStatus();
    return new RedactedSpanData(
        span,
        sensitive.redact(span.getName()),
        StatusData.create(status.getStatusCode(), sensitive.redact(status.getDescription())),
        redacted(span.getAttributes(), sensitive),
        span.getEvents().stream().map(event -> redacted(event, sensitive)).toList(),
        span.getLinks().stream().map(link -> redacted(link, sensitive)).toList());
  }

  private EventData redacted(EventData event, SensitiveValues sensitive) {
    return EventData.create(
        event.getEpochNanos(),
        sensitive.redact(event.getName()),
        redacted(event.getAttributes(), sensitive),
        event.getTotalAttributeCount());
  }

  private LinkData redacted(LinkData link, SensitiveValues sensitive) {
    return LinkData.create(
        link.getSpanContext(),
        redacted(link.getAttributes(), sensitive),
        link.getTotalAttributeCount());
  }

  /** Redacts a resource, which all spans and metrics share. */
  Resource redacted(Resource resource) {
    Resource redacted = withoutSensitive(resource);
    return strict.isEmpty() ? redacted : strict.get().apply(redacted);
  }

  private Resource withoutSensitive(Resource resource) {
    Finder finder = new Finder(keys);
    resource.getAttributes().forEach(finder);
    return finder.values.isEmpty()
        ? resource
        : Resource.create(
            redacted(
                resource.getAttributes(),
                SensitiveValues.of(finder.values, maxLength, replacement)),
            resource.getSchemaUrl());
  }

  private Attributes redacted(Attributes attributes, SensitiveValues sensitive) {
    AttributesBuilder redacted = attributes.toBuilder();
    attributes.forEach(
        (key, value) -> {
          if (keys.contains(key.getKey())) {
            redacted.remove(key);
            if (replacement.keepsAttributes()) {
              replace(redacted, key.getKey(), value);
            }
          } else {
            redactText(redacted, key, value, sensitive);
          }
        });
    return redacted.build();
  }

  /** The replacement is a string, or a list of strings so that elements can be compared. */
  private void replace(AttributesBuilder redacted, String name, Object value) {
    if (value instanceof List<?> list) {
      redacted.put(
          AttributeKey.stringArrayKey(name),
          list.stream().map(each -> replacement.of(String.valueOf(each))).toList());
    } else {
      String text = value instanceof Value<?> structure ? structure.asString() : value.toString();
      redacted.put(name, replacement.of(text));
    }
  }

  /** Removes sensitive values from an attribute that is not sensitive itself. */
  private static void redactText(
      AttributesBuilder redacted, AttributeKey<?> key, Object value, SensitiveValues sensitive) {
    String name = key.getKey();
    if (value instanceof String text) {
      redacted.put(name, sensitive.redact(text));
    } else if (value instanceof Value<?> structure) {
      redacted.put(AttributeKey.valueKey(name), sensitive.redact(structure));
    } else if (key.getType() == AttributeType.STRING_ARRAY) {
      redacted.put(
          AttributeKey.stringArrayKey(name),
          ((List<?>) value)
              .stream()
                  .map(each -> each == null ? null : sensitive.redact((String) each))
                  .toList());
    }
  }

  /** Collects the values of sensitive attributes. Allocates nothing if there are none. */
  private static final class Finder implements BiConsumer<AttributeKey<?>, Object> {
    private final SensitiveKeys keys;
    private List<Object> values = List.of();

    Finder(SensitiveKeys keys) {
      this.keys = keys;
    }

    @Override
    public void accept(AttributeKey<?> key, Object value) {
      if (keys.contains(key.getKey())) {
        if (values.isEmpty()) {
          values = new ArrayList<>();
        }
        values.add(value);
      }
    }
  }
}
