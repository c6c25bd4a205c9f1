package io.meshspan.sdk;

import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.ComponentNames;
import io.meshspan.sdk.settings.Fallbacks;
import io.meshspan.sdk.settings.OtlpConnection;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.meshspan.sdk.settings.SpecificationDefaults;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives settings that are not set in the environment: from code, from deprecated settings and
 * from other settings.
 */
final class DerivedSettings {
  private static final String GRPC = "grpc";
  private static final String HTTP = "http/protobuf";
  private static final List<String> SAMPLERS_WITH_RULES =
      List.of("meshspan_ratio", "meshspan_adaptive");

  private final CodeSettings code;
  private final SettingsReport report;

  DerivedSettings(CodeSettings code, SettingsReport report) {
    this.code = code;
    this.report = report;
  }

  /**
   * Adds the corrections and derivations. None of them throws.
   *
   * @param defaults the values that this SDK has for unset properties, where they are not those of
   *     the catalogue or of OpenTelemetry
   */
  void addTo(AutoConfigurationCustomizer sdk, Map<String, String> defaults) {
    Fallbacks fallbacks =
        new Fallbacks(List.of(presets(), Catalogue.ofThePipeline(), defaults), report::warn);
    sdk.addPropertiesSupplier(this::presets)
        .addPropertiesCustomizer(settings -> SpecificationDefaults.of(settings, fallbacks))
        .addPropertiesCustomizer(settings -> ComponentNames.corrected(settings, fallbacks))
        .addPropertiesCustomizer(settings -> report.replacements())
        .addPropertiesCustomizer(settings -> PrivacySettings.onlySpans(settings, report))
        .addPropertiesCustomizer(this::deprecatedSettings)
        .addPropertiesCustomizer(this::serviceName)
        .addPropertiesCustomizer(this::protocolFromPort)
        .addPropertiesCustomizer(OtlpConnection::withoutReplacedToken)
        .addPropertiesCustomizer(this::samplerForRules)
        .addPropertiesCustomizer(settings -> DependentSettings.corrected(settings, fallbacks))
        .addPropertiesCustomizer(
            settings -> OtlpConnection.withoutInvalidSignals(settings, fallbacks));
  }

  /** An endpoint as it is set, even if it is invalid: {@link Pipeline#check} reports that. */
  private static Optional<String> text(Setting<String> endpoint, ConfigProperties settings) {
    return Optional.ofNullable(settings.getString(endpoint.property()));
  }

  /** Defaults, which environment variables and system properties override. */
  private Map<String, String> presets() {
    Map<String, String> presets = new HashMap<>(Catalogue.ofThePipeline());
    code.settings().forEach((name, value) -> presets.put(Catalogue.property(name), value));
    return presets;
  }

  private Map<String, String> deprecatedSettings(ConfigProperties settings) {
    Optional<String> preset = Optional.ofNullable(presets().get(Settings.OTLP_ENDPOINT.property()));
    boolean isPreset = preset.equals(text(Settings.OTLP_ENDPOINT, settings));
    return LegacySettings.translated(
        settings, !isPreset || Settings.OTLP_TRACES_ENDPOINT.isGiven(settings), report);
  }

  private Map<String, String> serviceName(ConfigProperties settings) {
    String name = code.resource().get(CodeResource.SERVICE_NAME);
    boolean isNamed =
        Settings.SERVICE_NAME.isGiven(settings)
            || Settings.RESOURCE_ATTRIBUTES
                .given(settings)
                .orElse(Map.of())
                .containsKey(CodeResource.SERVICE_NAME);
    return name == null || isNamed
        ? Map.of()
        : report.derived("the code", Map.of(Settings.SERVICE_NAME.property(), name));
  }

  /**
   * Selects gRPC for endpoints with port 4317 and HTTP for all others, unless a protocol is set.
   * OpenTelemetry's specification defaults to HTTP, its Java SDK to gRPC.
   */
  private Map<String, String> protocolFromPort(ConfigProperties settings) {
    if (Settings.OTLP_PROTOCOL.isGiven(settings)) {
      return Map.of();
    }
    Map<String, String> protocols = new HashMap<>();
    protocols.put(
        Settings.OTLP_PROTOCOL.property(),
        protocol(text(Settings.OTLP_ENDPOINT, settings).orElse("")));
    Settings.OTLP_ENDPOINT
        .ofSignals()
        .forEach(
            endpoint -> {
              Setting<?> protocol = Settings.OTLP_PROTOCOL.like(endpoint);
              Optional<String> own = text(endpoint, settings).map(DerivedSettings::protocol);
              if (own.isPresent() && !protocol.isGiven(settings)) {
                protocols.put(protocol.property(), own.get());
              }
            });
    return report.derived("the port", protocols);
  }

  private static String protocol(String url) {
    return url.replaceAll("/+$", "").endsWith(":4317") ? GRPC : HTTP;
  }

  /** Sampling rules need a sampler that supports them. */
  private Map<String, String> samplerForRules(ConfigProperties settings) {
    if (!Settings.SAMPLING_RULES.isGiven(settings)) {
      return Map.of();
    }
    Optional<String> sampler = Settings.SAMPLER.given(settings);
    if (sampler.filter(name -> !SAMPLERS_WITH_RULES.contains(name)).isPresent()) {
      report.warn(
          String.format(
              "%s has no effect: %s=%s does not support rules. Use meshspan_ratio or"
                  + " meshspan_adaptive.",
              Settings.SAMPLING_RULES, Settings.SAMPLER, sampler.get()));
      return Collections.singletonMap(Settings.SAMPLING_RULES.property(), null);
    }
    return sampler.isPresent()
        ? Map.of()
        : report.derived(
            Settings.SAMPLING_RULES.variable(),
            Map.of(Settings.SAMPLER.property(), "meshspan_ratio"));
  }
}
