package io.meshspan.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.util.StringUtils;

/**
 * Generates Spring's metadata of the SDK's settings, for completion in editors, as part of the
 * build.
 */
final class SettingsMetadata {
  private static final ObjectMapper JSON = new ObjectMapper();

  private SettingsMetadata() {}

  /** The argument is the output file. */
  public static void main(String[] arguments) throws IOException {
    ObjectNode metadata = JSON.createObjectNode();
    ArrayNode properties = metadata.putArray("properties");
    Catalogue.topics().stream()
        .flatMap(topic -> topic.settings().stream())
        .map(SettingsMetadata::property)
        .forEach(properties::add);
    properties
        .addObject()
        .put("name", "otel.instrumentation.jdbc.enabled")
        .put("type", "java.lang.Boolean")
        .put("description", "Whether SQL statements are traced.")
        .put("defaultValue", true);
    Path file = Path.of(arguments[0]);
    Files.createDirectories(file.toAbsolutePath().getParent());
    JSON.writerWithDefaultPrettyPrinter().writeValue(file.toFile(), metadata);
  }

  private static ObjectNode property(Setting<?> setting) {
    String meaning = setting.meaning().replaceAll(" \\(\\[.*?]\\(.*?\\)\\)|`", "");
    ObjectNode property =
        JSON.createObjectNode()
            .put("name", setting.property())
            .put("type", "java.lang.String")
            .put(
                "description",
                StringUtils.capitalize(meaning) + ". Must be " + setting.allowed() + ".");
    return setting.hasStandard() ? property.put("defaultValue", setting.otherwise()) : property;
  }
}
