package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.resources.ResourceBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Properties;

/**
 * Names Meshspan in {@code telemetry.sdk.name}: {@code opentelemetry} is reserved for
 * OpenTelemetry's SDK.
 */
final class EngineResource {
  private static final AttributeKey<String> NAME = AttributeKey.stringKey("telemetry.sdk.name");
  private static final AttributeKey<String> VERSION =
      AttributeKey.stringKey("telemetry.sdk.version");

  /** Written by Maven into the jar; absent when classes are loaded from a directory. */
  private static final String ARTIFACT = "/META-INF/maven/io.meshspan/meshspan-sdk/pom.properties";

  private EngineResource() {}

  static Resource of(Resource resource) {
    if (resource.getAttribute(NAME) == null) { // disabled by a setting
      return resource;
    }
    ResourceBuilder builder = resource.toBuilder().removeIf(VERSION::equals).put(NAME, "meshspan");
    version().ifPresent(version -> builder.put(VERSION, version));
    return builder.build();
  }

  private static Optional<String> version() {
    try (InputStream artifact = EngineResource.class.getResourceAsStream(ARTIFACT)) {
      Properties properties = new Properties();
      if (artifact != null) {
        properties.load(artifact);
      }
      return Optional.ofNullable(properties.getProperty("version"));
    } catch (IOException | IllegalArgumentException e) { // not required
      return Optional.empty();
    }
  }
}
