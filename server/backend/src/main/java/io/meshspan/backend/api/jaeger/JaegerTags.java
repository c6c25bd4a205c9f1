package io.meshspan.backend.api.jaeger;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.BoolValue;
import io.meshspan.store.model.AttributeValue.BytesValue;
import io.meshspan.store.model.AttributeValue.DoubleValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Jaeger's tags: attributes, and the kind, status, scope and trace state of a span. */
public final class JaegerTags {
  /** The keys of the tags that represent fields of a span. */
  public static final Set<String> OF_FIELDS =
      Set.of(
          "error",
          "span.kind",
          "otel.scope.name",
          "otel.scope.version",
          "otel.status_code",
          "otel.status_description",
          "w3c.tracestate");

  /** The largest integer that JavaScript represents exactly. */
  private static final long MAX_SAFE_INTEGER = (1L << 53) - 1;

  private JaegerTags() {}

  /** The kind in lower case, or "" if unspecified. */
  static String kind(SpanKind kind) {
    return kind == SpanKind.UNSPECIFIED ? "" : kind.name().toLowerCase(Locale.ROOT);
  }

  public static List<Attribute> of(Span span) {
    List<Attribute> tags = new ArrayList<>();
    addText(tags, "otel.scope.name", span.scope().name());
    addText(tags, "otel.scope.version", span.scope().version());
    tags.addAll(span.scope().attributes());
    for (Attribute attribute : span.attributes()) {
      if (!contradictsStatus(attribute, span) && !attribute.key().equals(ClockWarnings.KEY)) {
        tags.add(attribute);
      }
    }
    addText(tags, "span.kind", kind(span.kind()));
    if (span.status().code() != Status.Code.UNSET) {
      addText(tags, "otel.status_code", span.status().code().name());
    }
    if (span.failed()) {
      tags.add(new Attribute("error", new BoolValue(true)));
    }
    addText(tags, "otel.status_description", span.status().message());
    addText(tags, "w3c.tracestate", span.traceState());
    return tags;
  }

  // Jaeger's UI shows any text in "error" as a failure, even "false".
  private static boolean contradictsStatus(Attribute attribute, Span span) {
    return attribute.key().equals("error")
        && (span.failed() || attribute.value().text().equals("false"));
  }

  static List<Attribute> of(Event event) {
    List<Attribute> fields = new ArrayList<>();
    if (event.attributes().stream().noneMatch(each -> each.key().equals("event"))) {
      addText(fields, "event", event.name());
    }
    fields.addAll(event.attributes());
    return fields;
  }

  private static void addText(List<Attribute> tags, String key, String value) {
    if (!value.isEmpty()) {
      tags.add(Attribute.of(key, value));
    }
  }

  static void write(String field, List<Attribute> tags, JsonGenerator json) throws IOException {
    json.writeArrayFieldStart(field);
    for (Attribute tag : tags) {
      json.writeStartObject();
      json.writeStringField("key", tag.key());
      writeValue(tag.value(), json);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeValue(AttributeValue value, JsonGenerator json) throws IOException {
    if (value instanceof BoolValue bool) {
      json.writeStringField("type", "bool");
      json.writeBooleanField("value", bool.value());
    } else if (value instanceof LongValue longValue) {
      json.writeStringField("type", "int64");
      if (Math.abs(longValue.value()) <= MAX_SAFE_INTEGER && longValue.value() != Long.MIN_VALUE) {
        json.writeNumberField("value", longValue.value());
      } else {
        json.writeStringField("value", Long.toString(longValue.value()));
      }
    } else if (value instanceof DoubleValue doubleValue) {
      json.writeStringField("type", "float64");
      // The generator quotes NaN and the infinities, for which JSON has no number.
      json.writeNumberField("value", doubleValue.value());
    } else {
      json.writeStringField("type", value instanceof BytesValue ? "binary" : "string");
      json.writeStringField("value", value.text());
    }
  }
}
