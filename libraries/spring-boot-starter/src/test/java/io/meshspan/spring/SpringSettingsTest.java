package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.TracingStatus;
import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;

class SpringSettingsTest {
  private final MockEnvironment environment = new MockEnvironment();

  private Map<String, String> settings() {
    return new SpringSettings(environment).settings();
  }

  @Test
  void sdkPropertiesAreForwarded() {
    environment.setProperty("otel.bsp.max.queue.size", "99");
    environment.setProperty("meshspan.redact[0]", "customer.*");
    environment.setProperty("meshspan.redact[1]", "card");
    environment.setProperty("otel.java.exporter.memory_mode", "immutable_data");
    environment.setProperty("otel.exporter.otlp.traces.timeout", "3s");
    assertThat(settings())
        .containsOnly(
            Map.entry("otel.bsp.max.queue.size", "99"),
            Map.entry("meshspan.redact", "customer.*,card"),
            Map.entry("otel.java.exporter.memory_mode", "immutable_data"),
            Map.entry("otel.exporter.otlp.traces.timeout", "3s"));
  }

  @Test
  void aMistypedListOfSensitiveAttributesSendsNothing() {
    environment.setProperty("meshspan.redcat[0]", "card");
    try (MeshspanSdk sdk = SdkFactory.start(environment)) {
      assertThat(sdk.isTracing()).isFalse();
      assertThat(sdk.status().toString()).contains("meshspan.redcat is not a setting");
    }
  }

  @Test
  void allTracesAreKeptUnlessTheApplicationSetsAProbability() {
    assertThat(settings()).isEmpty();
    environment.setProperty("management.tracing.sampling.probability", "0.1");
    assertThat(settings())
        .containsOnly(
            Map.entry("otel.traces.sampler", "meshspan_ratio"),
            Map.entry("otel.traces.sampler.arg", "0.1"));
    environment.setProperty("otel.traces.sampler", "meshspan_adaptive");
    assertThat(settings()).containsOnly(Map.entry("otel.traces.sampler", "meshspan_adaptive"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "management.tracing.export.enabled",
        "management.tracing.export.otlp.enabled",
        "management.tracing.enabled",
        "management.opentelemetry.enabled"
      })
  void springBootsSwitchesStopTheExport(String property) {
    environment.setProperty(property, "false");
    try (MeshspanSdk sdk = SdkFactory.start(environment)) {
      assertThat(sdk.status().state()).isEqualTo(TracingStatus.State.DISABLED);
    }
  }

  @Test
  void eachSettingHasMetadataForEditors() throws IOException {
    Map<String, String> described = new HashMap<>();
    try (InputStream file =
        getClass().getResourceAsStream("/META-INF/additional-spring-configuration-metadata.json")) {
      for (JsonNode property : new ObjectMapper().readTree(file).path("properties")) {
        described.put(property.path("name").asText(), property.path("description").asText());
      }
    }
    assertThat(described)
        .containsKeys(
            Catalogue.topics().stream()
                .flatMap(topic -> topic.settings().stream())
                .map(Setting::property)
                .toArray(String[]::new))
        .allSatisfy((name, description) -> assertThat(description).matches("[A-Z][^`\\[]*\\."));
  }
}
