package io.meshspan.diagnosis.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Function;

/** Keeps one JSON object for a later run, or for another backend. Failures are only logged. */
public interface StateStore {
  /**
   * Reads the object.
   *
   * @param parser throws {@link IllegalArgumentException} or {@link java.time.DateTimeException}
   *     for damage
   * @return empty if it is missing, damaged or of another version
   */
  <T> Optional<T> read(Function<JsonNode, T> parser);

  /** Replaces the object. */
  void write(ObjectNode fields);
}
