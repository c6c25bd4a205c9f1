package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.ArrayValue;
import io.meshspan.store.model.AttributeValue.BoolValue;
import io.meshspan.store.model.AttributeValue.BytesValue;
import io.meshspan.store.model.AttributeValue.DoubleValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.AttributeValue.MapValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import java.io.IOException;
import java.util.List;

/** Writes attributes with the types of their values. */
final class ValueJson extends JsonSerializer<Attribute> {
  @Override
  public void serialize(Attribute entry, JsonGenerator json, SerializerProvider provider)
      throws IOException {
    writeEntry(entry, json);
  }

  static void writeAttributes(List<Attribute> attributes, JsonGenerator json) throws IOException {
    json.writeFieldName("attributes");
    writeEntries(attributes, json);
  }

  private static void writeEntries(List<Attribute> entries, JsonGenerator json) throws IOException {
    json.writeStartArray();
    for (Attribute entry : entries) {
      writeEntry(entry, json);
    }
    json.writeEndArray();
  }

  private static void writeEntry(Attribute entry, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("key", entry.key());
    writeTyped(entry.value(), json);
    json.writeEndObject();
  }

  private static void writeTyped(AttributeValue value, JsonGenerator json) throws IOException {
    if (value instanceof StringValue text) {
      json.writeStringField("type", "string");
      json.writeStringField("value", text.value());
    } else if (value instanceof BoolValue bool) {
      json.writeStringField("type", "bool");
      json.writeBooleanField("value", bool.value());
    } else if (value instanceof LongValue longValue) {
      json.writeStringField("type", "long");
      json.writeStringField("value", Long.toString(longValue.value()));
    } else if (value instanceof DoubleValue doubleValue) {
      json.writeStringField("type", "double");
      // The generator quotes NaN and the infinities, for which JSON has no number.
      json.writeNumberField("value", doubleValue.value());
    } else if (value instanceof BytesValue bytes) {
      json.writeStringField("type", "bytes");
      json.writeStringField("value", bytes.base64());
    } else if (value instanceof MapValue mapValue) {
      json.writeStringField("type", "map");
      json.writeFieldName("value");
      writeEntries(mapValue.entries(), json);
    } else if (value instanceof ArrayValue list) {
      json.writeStringField("type", "array");
      json.writeArrayFieldStart("value");
      for (AttributeValue each : list.values()) {
        json.writeStartObject();
        writeTyped(each, json);
        json.writeEndObject();
      }
      json.writeEndArray();
    } else {
      json.writeStringField("type", "empty");
    }
  }
}
