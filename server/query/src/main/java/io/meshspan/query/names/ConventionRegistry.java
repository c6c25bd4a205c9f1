package io.meshspan.query.names;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the convention registry that is part of the build. */
public final class ConventionRegistry {
  private static final String PATH = "/io/meshspan/conventions/registry.json";

  private ConventionRegistry() {}

  /** Returns a missing node if the build has no registry. */
  public static JsonNode read() {
    try (InputStream registry = ConventionRegistry.class.getResourceAsStream(PATH)) {
      return registry == null ? MissingNode.getInstance() : new ObjectMapper().readTree(registry);
    } catch (IOException e) {
      throw new UncheckedIOException("the convention registry in this build cannot be read", e);
    }
  }
}
