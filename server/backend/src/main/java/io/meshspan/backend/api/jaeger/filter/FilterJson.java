package io.meshspan.backend.api.jaeger.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JsonParameter;
import io.meshspan.proto.jaeger.expression.Call;
import java.util.Map;

/** Parses a filter in protobuf's JSON mapping. Unknown fields are invalid. */
public final class FilterJson {
  private FilterJson() {}

  public static Call parse(String text) {
    return (Call) message(JsonParameter.object(text, FilterJson::malformed), Call.newBuilder());
  }

  private static Message message(JsonNode json, Message.Builder message) {
    Descriptor type = message.getDescriptorForType();
    for (Map.Entry<String, JsonNode> entry : json.properties()) {
      FieldDescriptor field = type.findFieldByName(entry.getKey());
      if (field == null) {
        throw malformed(
            "\""
                + entry.getKey()
                + "\" is none of "
                + type.getFields().stream().map(FieldDescriptor::getName).toList());
      }
      if (!entry.getValue().isNull()) {
        set(message, field, entry.getValue());
      }
    }
    return message.build();
  }

  private static void set(Message.Builder message, FieldDescriptor field, JsonNode json) {
    if (field.getContainingOneof() != null && message.hasOneof(field.getContainingOneof())) {
      throw malformed("\"" + field.getName() + "\" needs an argument of its own");
    } else if (!field.isRepeated()) {
      message.setField(field, value(message, field, json));
    } else if (json.isArray()) {
      json.forEach(each -> message.addRepeatedField(field, value(message, field, each)));
    } else {
      throw malformed("\"" + field.getName() + "\" takes a list");
    }
  }

  private static Object value(Message.Builder parent, FieldDescriptor field, JsonNode json) {
    boolean isText = field.getType() == FieldDescriptor.Type.STRING;
    if (isText ? !json.isTextual() : !json.isObject()) {
      throw malformed(
          "expected " + (isText ? "a string" : "an object") + " in \"" + field.getName() + "\"");
    }
    return isText ? json.textValue() : message(json, parent.newBuilderForField(field));
  }

  private static InvalidParameterException malformed(String why) {
    return new InvalidParameterException("malformed parameter query.filter: " + why);
  }
}
