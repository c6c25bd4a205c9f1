package io.meshspan.spring;

import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;

/**
 * Reads {@code otel.*}, {@code meshspan.*} and Spring Boot's tracing properties for the SDK.
 *
 * <p>Spring Boot samples 10 % of traces by default, Meshspan all: the probability only applies if
 * the application sets it.
 */
final class SpringSettings {
  private static final String HEADERS = "otel.exporter.otlp.headers";
  private static final List<String> EXPORT =
      List.of(
          "management.tracing.export.enabled", "management.tracing.enabled"); // Spring Boot 4, 3
  private static final List<String> EXPORT_OF_OTLP =
      List.of("management.tracing.export.otlp.enabled", "management.otlp.tracing.export.enabled");

  private final Environment environment;
  private final Binder binder;

  SpringSettings(Environment environment) {
    this.environment = environment;
    binder = Binder.get(environment);
  }

  MeshspanSdk.Builder applyTo(MeshspanSdk.Builder builder) {
    Map<String, String> resource = new HashMap<>();
    value("spring.application.name").ifPresent(name -> resource.put("service.name", name));
    value("spring.application.group").ifPresent(group -> resource.put("service.namespace", group));
    value("spring.application.version").ifPresent(each -> resource.put("service.version", each));
    resource.putAll(map("management.opentelemetry.resource-attributes"));
    resource.putAll(map(Settings.RESOURCE_ATTRIBUTES.property()));
    return builder.resourceAttributes(resource).headers(map(HEADERS)).settings(settings());
  }

  /** The SDK's settings, by property name. */
  Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    Catalogue.topics().stream()
        .flatMap(topic -> topic.settings().stream())
        .flatMap(setting -> Stream.concat(Stream.of(setting), setting.ofSignals()))
        .map(Setting::property)
        .forEach(property -> value(property).ifPresent(value -> settings.put(property, value)));
    unknownProperties()
        .forEach(property -> value(property).ifPresent(value -> settings.put(property, value)));
    if (!settings.containsKey(Settings.SAMPLER.property())) {
      value("management.tracing.sampling.probability")
          .ifPresent(
              probability -> {
                settings.put(Settings.SAMPLER.property(), "meshspan_ratio");
                settings.put(Settings.SAMPLER_ARGUMENT.property(), probability);
              });
    }
    if (EXPORT.stream().anyMatch(this::isFalse)) {
      settings.put(Settings.EXPORTERS.property(), "none");
    } else if (EXPORT_OF_OTLP.stream().anyMatch(this::isFalse)) {
      settings.putIfAbsent(Settings.EXPORTERS.property(), "none");
    }
    if (isFalse("management.opentelemetry.enabled")) {
      settings.put(Settings.DISABLED.property(), "true");
    }
    return settings;
  }

  /** Names that are not settings, for the SDK to report. It reads system properties itself. */
  private Stream<String> unknownProperties() {
    if (!(environment instanceof ConfigurableEnvironment configurable)) {
      return Stream.empty();
    }
    return configurable.getPropertySources().stream()
        .flatMap(
            source ->
                source instanceof EnumerablePropertySource<?> names
                    ? Stream.of(names.getPropertyNames())
                    : Stream.empty())
        .filter(name -> name.startsWith("meshspan.") && System.getProperty(name) == null)
        .map(name -> name.replaceFirst("\\[\\d+]$", ""))
        .filter(name -> Catalogue.named(name).isEmpty());
  }

  private boolean isFalse(String property) {
    return value(property).filter("false"::equalsIgnoreCase).isPresent();
  }

  /** Joins YAML lists with commas. */
  private Optional<String> value(String property) {
    return Optional.ofNullable(environment.getProperty(property))
        .or(
            () ->
                Optional.ofNullable(
                    binder
                        .bind(
                            ConfigurationPropertyName.adapt(property, '.'),
                            Bindable.listOf(String.class))
                        .map(values -> String.join(",", values))
                        .orElse(null)))
        .filter(value -> !value.isBlank());
  }

  /** Nested properties; empty if the property is a single value. */
  private Map<String, String> map(String property) {
    return environment.getProperty(property) != null
        ? Map.of()
        : binder.bind(property, Bindable.mapOf(String.class, String.class)).orElse(Map.of());
  }
}
