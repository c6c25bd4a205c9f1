package io.meshspan.sdk.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.autoconfigure.internal.AutoConfigureUtil;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CatalogueTest {
  private static final Path SOURCES = Path.of("src", "main", "java");
  private static final Path PAGE = Path.of("..", "..", "docs", "reference", "settings.md");
  private static final Pattern NAME =
      Pattern.compile("\"((?:otel|meshspan|jaeger)\\.[a-z._]*[a-z])\"");

  /** Attributes and metrics with the prefix of a setting. */
  private static final Pattern OTHER =
      Pattern.compile(
          "otel\\.(scope|event|status_|dropped_|component|sdk\\.(?!disabled)).*|meshspan\\.(exporter|reason|span\\.open|slow_span\\.sampler).*");

  @Test
  void everySettingThatTheSdksCodeNamesIsDescribed() throws IOException {
    Set<String> named = new TreeSet<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        Matcher names = NAME.matcher(Files.readString(file));
        while (names.find()) {
          if (!OTHER.matcher(names.group(1)).matches()) {
            named.add(names.group(1));
          }
        }
      }
    }
    assertThat(named)
        .hasSizeGreaterThan(50)
        .as("settings without a description in io.meshspan.sdk.settings")
        .allMatch(property -> Catalogue.named(property).isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http/protobuf", "grpc"})
  void everySettingThatOpenTelemetryReadsIsDescribed(String protocol) {
    Set<String> read = new TreeSet<>();
    AutoConfiguredOpenTelemetrySdkBuilder builder =
        AutoConfiguredOpenTelemetrySdk.builder()
            .disableShutdownHook()
            .addPropertiesSupplier(
                () ->
                    Map.of(
                        "otel.exporter.otlp.protocol",
                        protocol,
                        "otel.traces.sampler",
                        "traceidratio"));
    AutoConfigureUtil.setConfigPropertiesCustomizer(builder, settings -> recording(settings, read));
    builder.build().getOpenTelemetrySdk().close();

    assertThat(read)
        .hasSizeGreaterThan(30)
        .as("settings without a description in io.meshspan.sdk.settings")
        .allMatch(property -> Catalogue.named(property).isPresent());
  }

  /** Records the names of the settings that are read. */
  private static ConfigProperties recording(ConfigProperties settings, Set<String> read) {
    return (ConfigProperties)
        Proxy.newProxyInstance(
            CatalogueTest.class.getClassLoader(),
            new Class<?>[] {ConfigProperties.class},
            (proxy, method, arguments) -> {
              if (arguments != null
                  && arguments[0] instanceof String property
                  && property.startsWith("otel.")) {
                read.add(property);
              }
              try {
                return method.invoke(settings, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Tag("reference")
  @Test
  void theReferencePageIsUpToDate() throws IOException {
    if (Boolean.getBoolean("reference.update")) {
      Files.writeString(PAGE, SettingsPage.write());
    }
    assertThat(Files.readString(PAGE))
        .as("update with: ./mvnw -Pquick,reference -pl integration-tests/docs -am test")
        .isEqualTo(SettingsPage.write());
  }

  @Test
  void aSettingForOneSignalHasTheDescriptionOfThatForAllSignals() {
    assertThat(Catalogue.named("otel.exporter.otlp.metrics.headers"))
        .contains(OpenTelemetrySettings.HEADERS);
    assertThat(Catalogue.named("otel.exporter.otlp.pigeons.headers")).isEmpty();
  }

  @Test
  void defaultsAreWrittenInTheFormatThatIsParsed() {
    assertThat(
            List.of(
                Settings.DELAY.otherwise(),
                Settings.TAIL_WAIT.otherwise(),
                Settings.TAIL_SHARE.otherwise(),
                Settings.SPOOL_BYTES.otherwise()))
        .containsExactly("500ms", "10s", "0.01", "536870912");
  }
}
