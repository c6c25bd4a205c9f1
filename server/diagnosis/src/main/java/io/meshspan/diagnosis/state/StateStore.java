package io.meshspan.diagnosis.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Function;

/**
 * Persists one JSON object for a later run, or for another backend. Failures are logged, not
 * thrown.
 */
public interface StateStore {
  /**
   * Reads the object.
   *
   * @param parser throws {@link IllegalArgumentException} or {@link java.time.DateTimeException}
   *     for malformed content
   * @return empty if it is missing, malformed or of another version
   */
  <T> Optional<T> read(Function<JsonNode, T> parser);

  /** Replaces the object. */
  void write(ObjectNode fields);
}
