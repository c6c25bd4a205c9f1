package io.meshspan.backend.api.otlp;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes protobuf messages as JSON: 64-bit integers as strings, fields in the order of their
 * declaration, and none with its default value.
 */
public final class ProtobufJson {
  private final JsonGenerator json;
  private final Flavour flavour;
  private final Predicate<FieldDescriptor> isRequired;

  /**
   * @param isRequired the fields that are written with their default value too
   */
  public ProtobufJson(JsonGenerator json, Flavour flavour, Predicate<FieldDescriptor> isRequired) {
    this.json = json;
    this.flavour = flavour;
    this.isRequired = isRequired;
  }

  /** How ids and enumerations are written. */
  public enum Flavour {
    /** Ids in hex, enumerations as numbers: OTLP's own JSON encoding. */
    OTLP,
    /** Ids in base64, enumerations by name: protobuf's JSON mapping. */
    PROTOBUF
  }

  /** Writes the elements of a list. */
  public interface Elements {
    void write() throws IOException;
  }

  public void write(Message message) throws IOException {
    json.writeStartObject();
    writeFields(message);
    json.writeEndObject();
  }

  /** Writes a message whose last field is a list that is not held in memory. */
  public void write(Message message, String list, Elements elements) throws IOException {
    json.writeStartObject();
    writeFields(message);
    json.writeArrayFieldStart(list);
    elements.write();
    json.writeEndArray();
    json.writeEndObject();
  }

  /** Writes the fields of a message into the current object. */
  public void writeFields(Message message) throws IOException {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      Object value = message.getField(field);
      if (isDefault(field, value, message) && !isRequired.test(field)) {
        continue;
      }
      json.writeFieldName(field.getJsonName());
      if (field.isMapField()) {
        writeMap((List<?>) value);
      } else if (field.isRepeated()) {
        json.writeStartArray();
        for (Object each : (List<?>) value) {
          writeValue(field, each);
        }
        json.writeEndArray();
      } else {
        writeValue(field, value);
      }
    }
  }

  // Faster than hasField, which would read the value a second time.
  private static boolean isDefault(FieldDescriptor field, Object value, Message message) {
    if (field.isRepeated()) {
      return ((List<?>) value).isEmpty();
    }
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
        ? !message.hasField(field)
        : value.equals(field.getDefaultValue());
  }

  private void writeMap(List<?> entries) throws IOException {
    json.writeStartObject();
    for (Object each : entries) {
      MapEntry<?, ?> entry = (MapEntry<?, ?>) each;
      json.writeFieldName((String) entry.getKey());
      write((Message) entry.getValue());
    }
    json.writeEndObject();
  }

  private void writeValue(FieldDescriptor field, Object value) throws IOException {
    switch (field.getJavaType()) {
      case STRING -> json.writeString((String) value);
      case INT -> json.writeNumber(Integer.toUnsignedLong((int) value));
      case LONG -> json.writeString(Long.toUnsignedString((long) value));
      // The generator quotes NaN and the infinities, as protobuf's JSON does.
      case DOUBLE -> json.writeNumber((double) value);
      case FLOAT -> json.writeNumber((float) value);
      case BOOLEAN -> json.writeBoolean((boolean) value);
      case BYTE_STRING -> writeId((ByteString) value);
      case ENUM -> writeEnum((EnumValueDescriptor) value);
      case MESSAGE -> writeMessage((Message) value);
    }
  }

  private void writeId(ByteString id) throws IOException {
    json.writeString(
        flavour == Flavour.OTLP ? HexFormat.of().formatHex(id.toByteArray()) : base64(id));
  }

  private static String base64(ByteString bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private void writeEnum(EnumValueDescriptor value) throws IOException {
    if (flavour == Flavour.OTLP) {
      json.writeNumber(value.getNumber());
    } else {
      json.writeString(value.getName());
    }
  }

  // Attributes are most of a trace: they are written without reflection.
  private void writeMessage(Message message) throws IOException {
    if (message instanceof KeyValue attribute) {
      json.writeStartObject();
      json.writeStringField("key", attribute.getKey());
      json.writeFieldName("value");
      writeAny(attribute.getValue());
      json.writeEndObject();
    } else {
      write(message);
    }
  }

  private void writeAny(AnyValue value) throws IOException {
    json.writeStartObject();
    switch (value.getValueCase()) {
      case STRING_VALUE -> json.writeStringField("stringValue", value.getStringValue());
      case BOOL_VALUE -> json.writeBooleanField("boolValue", value.getBoolValue());
      case INT_VALUE -> json.writeStringField("intValue", Long.toString(value.getIntValue()));
      case DOUBLE_VALUE -> json.writeNumberField("doubleValue", value.getDoubleValue());
      case BYTES_VALUE -> json.writeStringField("bytesValue", base64(value.getBytesValue()));
      case ARRAY_VALUE -> {
        json.writeObjectFieldStart("arrayValue");
        json.writeArrayFieldStart("values");
        for (AnyValue each : value.getArrayValue().getValuesList()) {
          writeAny(each);
        }
        json.writeEndArray();
        json.writeEndObject();
      }
      case KVLIST_VALUE -> {
        json.writeObjectFieldStart("kvlistValue");
        json.writeArrayFieldStart("values");
        for (KeyValue each : value.getKvlistValue().getValuesList()) {
          writeMessage(each);
        }
        json.writeEndArray();
        json.writeEndObject();
      }
      default -> {} // an empty value
    }
    json.writeEndObject();
  }
}
