package io.meshspan.backend.api.parameters;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** Parses tags in Jaeger's two forms: {@code tag=key:value} and {@code tags={"key":"value"}}. */
public final class Tags {

  private Tags() {}

  static Map<String, String> of(QueryParameters parameters) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (String tag : parameters.all("tag")) {
      int colon = tag.indexOf(':');
      if (colon < 0) {
        throw new InvalidParameterException(
            "malformed 'tag' parameter, expecting key:value, received: " + tag);
      }
      put(tags, tag.substring(0, colon), tag.substring(colon + 1));
    }
    for (String json : parameters.all("tags")) {
      ofJson("tags", json).forEach((key, value) -> put(tags, key, value));
    }
    return tags;
  }

  private static void put(Map<String, String> tags, String key, String value) {
    String earlier = tags.put(key, value);
    if (earlier != null && !earlier.equals(value)) {
      throw new InvalidParameterException("tag '" + key + "' has two values: give one");
    }
  }

  /**
   * Parses a JSON object of strings.
   *
   * @param parameter its name, for the error message
   */
  public static Map<String, String> ofJson(String parameter, String json) {
    JsonNode node = JsonParameter.object(json, why -> malformed(parameter, why));
    Map<String, String> tags = new LinkedHashMap<>();
    node.properties()
        .forEach(
            entry -> {
              if (!entry.getValue().isTextual()) {
                throw malformed(
                    parameter, "the value of \"" + entry.getKey() + "\" is not a string");
              }
              tags.put(entry.getKey(), entry.getValue().textValue());
            });
    return tags;
  }

  private static InvalidParameterException malformed(String parameter, String why) {
    return new InvalidParameterException(
        "malformed '"
            + parameter
            + "' parameter, expecting a JSON object of strings such as"
            + " {\"error\":\"true\"}: "
            + why);
  }
}
