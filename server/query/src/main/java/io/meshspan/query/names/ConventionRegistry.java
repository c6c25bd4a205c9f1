package io.meshspan.query.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** A {@code registry.json}. It is kept as text, which takes less memory than its tree. */
public record ConventionRegistry(String json) {
  private static final String PATH = "/io/meshspan/conventions/registry.json";

  /** The registry that is part of the build. */
  public static final ConventionRegistry BUILT_IN = readBundled();

  private static ConventionRegistry readBundled() {
    try (InputStream registry = ConventionRegistry.class.getResourceAsStream(PATH)) {
      return new ConventionRegistry(new String(registry.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("the convention registry in this build cannot be read", e);
    }
  }

  /** Parses it into a new tree. */
  public JsonNode read() {
    try {
      return new ObjectMapper().readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
