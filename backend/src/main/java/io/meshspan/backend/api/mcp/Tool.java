package io.meshspan.backend.api.mcp;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A read-only tool. */
record Tool(String name, String description, List<Parameter> parameters, Handler handler) {
  /** An argument, with its type in JSON Schema. */
  record Parameter(String name, String type, boolean isRequired, String description) {
    static Parameter required(String name, String description) {
      return new Parameter(name, "string", true, description);
    }

    static Parameter optional(String name, String type, String description) {
      return new Parameter(name, type, false, description);
    }
  }

  /** Answers a call. */
  interface Handler {
    /** Throws {@link InvalidParameterException} or {@link NotFoundException} with advice. */
    void answer(Call call, Answer answer) throws IOException;
  }

  /** These parameters, and those of {@link Call#range}. */
  static List<Parameter> withRange(Parameter... others) {
    return Stream.concat(
            Stream.of(others),
            Stream.of(
                Parameter.optional(
                    "start",
                    "string",
                    "A time in RFC 3339, or a duration before the end such as 2h. Default: 15m."),
                Parameter.optional("end", "string", "A time in RFC 3339. Default: now.")))
        .toList();
  }

  Map<String, Object> inputSchema() {
    Map<String, Object> properties = new LinkedHashMap<>();
    parameters.forEach(
        each ->
            properties.put(
                each.name(), Map.of("type", each.type(), "description", each.description())));
    return Map.of(
        "type",
        "object",
        "properties",
        properties,
        "required",
        parameters.stream().filter(Parameter::isRequired).map(Parameter::name).toList(),
        "additionalProperties",
        false);
  }
}
