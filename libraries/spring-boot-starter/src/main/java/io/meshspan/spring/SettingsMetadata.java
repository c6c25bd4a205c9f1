package io.meshspan.spring;

import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import org.springframework.util.StringUtils;

/**
 * Generates Spring's metadata of the SDK's settings, for completion in editors, as part of the
 * build. It is not among the tests, which an installation does not compile.
 */
final class SettingsMetadata {

  private SettingsMetadata() {}

  /** The argument is the output file. */
  public static void main(String[] arguments) throws IOException {
    StringJoiner json = new StringJoiner(",\n", "{\"properties\": [\n", "\n]}\n");
    Catalogue.topics().stream()
        .flatMap(topic -> topic.settings().stream())
        .map(SettingsMetadata::property)
        .forEach(json::add);
    json.add(
        property(
            "otel.instrumentation.jdbc.enabled",
            Boolean.class,
            "Whether SQL statements are traced.",
            "true"));
    Path file = Path.of(arguments[0]);
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.writeString(file, json.toString());
  }

  private static String property(Setting<?> setting) {
    String meaning = setting.meaning().replaceAll(" \\(\\[.*?]\\(.*?\\)\\)|`", "");
    return property(
        setting.property(),
        String.class,
        StringUtils.capitalize(meaning) + ". Must be " + setting.allowed() + ".",
        setting.hasStandard() ? quote(setting.otherwise()) : "");
  }

  private static String property(
      String name, Class<?> type, String description, String defaultJson) {
    return "  {\"name\": %s, \"type\": %s, \"description\": %s%s}"
        .formatted(
            quote(name),
            quote(type.getName()),
            quote(description),
            defaultJson.isEmpty() ? "" : ", \"defaultValue\": " + defaultJson);
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
