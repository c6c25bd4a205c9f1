package io.meshspan.backend.api.parameters;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.function.Function;

/** Parses JSON in requests. Repeated keys and trailing text are invalid: they would be ignored. */
public final class JsonParameter {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private JsonParameter() {}

  /**
   * Parses one object.
   *
   * @param invalid makes the exception for a cause
   */
  public static JsonNode object(String text, Function<String, InvalidParameterException> invalid) {
    JsonNode node;
    try {
      node = JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw invalid.apply(
          e.getLocation() == null
              ? "it is nested too deeply, or a value is too long"
              : "invalid JSON or a repeated key near character "
                  + (e.getLocation().getCharOffset() + 1));
    }
    if (!node.isObject()) {
      throw invalid.apply("it is not an object");
    }
    return node;
  }
}
