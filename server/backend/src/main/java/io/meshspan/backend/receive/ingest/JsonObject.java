package io.meshspan.backend.receive.ingest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A JSON object that knows its path in the message. Missing fields and nulls have the default value
 * of their type, as in protobuf. A value of the wrong type is an error with its path.
 */
public final class JsonObject {
  private static final int NO_INDEX = -1;

  private final JsonNode node;
  private final JsonObject parent; // null for the message
  private final String name;
  private final int index; // in a list

  private JsonObject(JsonNode node, JsonObject parent, String name, int index) {
    this.node = node;
    this.parent = parent;
    this.name = name;
    this.index = index;
  }

  /** An object whose name begins the paths in errors. */
  public static JsonObject named(String name, JsonNode node) throws RejectedMessageException {
    return new JsonObject(node, null, name, NO_INDEX).checked();
  }

  /** This object with its own fields renamed by {@link #camelCase}. */
  public JsonObject withCamelCase() {
    ObjectNode renamed = JsonNodeFactory.instance.objectNode();
    node.properties().forEach(field -> renamed.set(camelCase(field.getKey()), field.getValue()));
    return new JsonObject(renamed, parent, name, index);
  }

  /** The JSON name of a protobuf field: {@code traceId} for {@code trace_id}. */
  public static String camelCase(String name) {
    if (name.indexOf('_') < 0) {
      return name;
    }
    StringBuilder camel = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      boolean isSeparator = name.charAt(i) == '_' && i + 1 < name.length();
      camel.append(isSeparator ? Character.toUpperCase(name.charAt(++i)) : name.charAt(i));
    }
    return camel.toString();
  }

  private JsonObject checked() throws RejectedMessageException {
    boolean isAbsent = parent != null && (node.isMissingNode() || node.isNull());
    if (!node.isObject() && !isAbsent) {
      throw error(path(), "an object");
    }
    return this;
  }

  // Built on demand, since a message may have a great many objects.
  private String path() {
    StringBuilder path = new StringBuilder();
    for (JsonObject each = this; each != null; each = each.parent) {
      path.insert(0, each.index == NO_INDEX ? each.name : each.name + "[" + each.index + "]");
      path.insert(0, each.parent == null ? "" : ".");
    }
    return path.toString();
  }

  private static RejectedMessageException error(String path, String expected) {
    return RejectedMessageException.malformed(path + " is not " + expected);
  }

  public RejectedMessageException fieldError(String field, String expected) {
    return error(path() + "." + field, expected);
  }

  public boolean has(String field) {
    return node.hasNonNull(field);
  }

  /** The value of a field; a missing node for null. */
  public JsonNode field(String name) {
    return has(name) ? node.get(name) : MissingNode.getInstance();
  }

  public JsonObject object(String field) throws RejectedMessageException {
    return new JsonObject(field(field), this, field, NO_INDEX).checked();
  }

  /** A list of values of any type. */
  public JsonNode list(String field) throws RejectedMessageException {
    JsonNode list = field(field);
    if (!list.isArray() && !list.isMissingNode()) {
      throw fieldError(field, "a list");
    }
    return list;
  }

  public List<JsonObject> objects(String field) throws RejectedMessageException {
    JsonNode list = list(field);
    List<JsonObject> objects = new ArrayList<>(list.size());
    for (int i = 0; i < list.size(); i++) {
      objects.add(new JsonObject(list.get(i), this, field, i).checked());
    }
    return objects;
  }

  public String text(String field) throws RejectedMessageException {
    JsonNode value = field(field);
    if (!value.isTextual() && !value.isMissingNode()) {
      throw fieldError(field, "a string");
    }
    return value.asText("");
  }

  /** A string, or a number or boolean as it was written. */
  public String scalar(String field) throws RejectedMessageException {
    JsonNode value = field(field);
    return value.isValueNode() ? value.asText() : text(field);
  }

  /** The fields of an object as {@link JsonScalars#text}, without nulls. */
  public Map<String, String> texts(String field) throws RejectedMessageException {
    Map<String, String> texts = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> entry : object(field).node.properties()) {
      if (!entry.getValue().isNull()) {
        texts.put(entry.getKey(), JsonScalars.text(entry.getValue()));
      }
    }
    return texts;
  }

  public boolean bool(String field) throws RejectedMessageException {
    return has(field) && convert(field, JsonScalars::bool, "true or false");
  }

  public long int64(String field) throws RejectedMessageException {
    return has(field) ? convert(field, JsonScalars::int64, "a 64-bit integer") : 0;
  }

  /** An unsigned 64-bit integer. Values from 2^63 on are negative. */
  public long fixed64(String field) throws RejectedMessageException {
    return has(field) ? convert(field, JsonScalars::uint64, "an unsigned 64-bit integer") : 0;
  }

  public int uint32(String field) throws RejectedMessageException {
    long value = has(field) ? JsonScalars.int64(field(field)).orElse(-1L) : 0;
    if (value < 0 || value > 0xFFFF_FFFFL) {
      throw fieldError(field, "an unsigned 32-bit integer");
    }
    return (int) value;
  }

  private <T> T convert(String field, Function<JsonNode, Optional<T>> type, String expected)
      throws RejectedMessageException {
    return type.apply(field(field)).orElseThrow(() -> fieldError(field, expected));
  }
}
