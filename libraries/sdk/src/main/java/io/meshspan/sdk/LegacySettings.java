package io.meshspan.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurablePropagatorProvider;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates deprecated settings, those of Jaeger's clients and {@code OTEL_ENABLED}, into
 * OpenTelemetry's, which take precedence.
 *
 * <p>Source: jaeger-client-java 1.8, {@code io.jaegertracing.Configuration}.
 */
final class LegacySettings {
  private static final double DEFAULT_SAMPLER_PARAMETER = 0.001;
  private static final String PROPAGATORS = "otel.propagators";
  private static final Map<String, String> PROPAGATOR_OF_FORMAT =
      Map.of("jaeger", "jaeger", "b3", "b3multi", "w3c", "tracecontext");
  private static final Pattern TAG = Pattern.compile("([^=]*[^=\\s])\\s*=\\s*([^=]+)");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^:}]+)(?::([^}]*))?}");

  private final ConfigProperties settings;
  private final SettingsReport report;
  private final Map<String, String> properties = new LinkedHashMap<>();
  private final List<String> translations = new ArrayList<>();

  private LegacySettings(ConfigProperties settings, SettingsReport report) {
    this.settings = settings;
    this.report = report;
  }

  /**
   * The translated properties. The report lists which settings were translated.
   *
   * @param isOtlpChosen whether the environment sets an OTLP endpoint: Jaeger's addresses are then
   *     ignored
   */
  static Map<String, String> translated(
      ConfigProperties settings, boolean isOtlpChosen, SettingsReport report) {
    LegacySettings legacy = new LegacySettings(settings, report);
    legacy.enabled();
    legacy.serviceName();
    legacy.tags();
    if (!isOtlpChosen && !Settings.EXPORTERS.isGiven(settings)) {
      legacy.exporter();
    }
    if (!Settings.SAMPLER.isGiven(settings) && !Settings.SAMPLING_RULES.isGiven(settings)) {
      legacy.sampler();
    }
    if (settings.getString(PROPAGATORS, "").isBlank()) {
      legacy.propagation();
    }
    legacy.reportTranslations();
    return legacy.properties;
  }

  private void set(String property, String value, Setting<?> origin) {
    properties.putAll(report.derived(origin.variable(), Map.of(property, value)));
  }

  private void set(Setting<?> setting, String value, Setting<?> origin) {
    set(setting.property(), value, origin);
  }

  private void enabled() {
    if (Settings.OLD_ENABLED.given(settings).filter("false"::equalsIgnoreCase).isPresent()
        && !Settings.DISABLED.isGiven(settings)) {
      set(Settings.DISABLED, "true", Settings.OLD_ENABLED);
      translations.add("OTEL_ENABLED=false as OTEL_SDK_DISABLED=true");
    }
  }

  private Map<String, String> resourceAttributes() {
    return Settings.RESOURCE_ATTRIBUTES.given(settings).orElse(Map.of());
  }

  private void serviceName() {
    boolean isNamed =
        Settings.SERVICE_NAME.isGiven(settings) || resourceAttributes().containsKey("service.name");
    if (Settings.OLD_SERVICE_NAME.isGiven(settings) && !isNamed) {
      set(
          Settings.SERVICE_NAME,
          Settings.OLD_SERVICE_NAME.given(settings).orElseThrow(),
          Settings.OLD_SERVICE_NAME);
      translations.add("JAEGER_SERVICE_NAME as OTEL_SERVICE_NAME");
    }
  }

  /** Jaeger's process tags are resource attributes. */
  private void tags() {
    if (!Settings.OLD_TAGS.isGiven(settings)) {
      return;
    }
    List<String> attributes = new ArrayList<>();
    if (Settings.RESOURCE_ATTRIBUTES.isGiven(settings)) {
      attributes.add(settings.getString(Settings.RESOURCE_ATTRIBUTES.property()));
    }
    for (String tag : Settings.OLD_TAGS.given(settings).orElseThrow().split(",", -1)) {
      Matcher parts = TAG.matcher(tag.strip());
      if (!parts.matches()) {
        report.warn(
            String.format(
                "JAEGER_TAGS: \"%s\" is ignored: it must be a pair such as region=west.",
                tag.strip()));
      } else if (!resourceAttributes().containsKey(parts.group(1))) {
        attributes.add(parts.group(1) + "=" + encoded(resolved(parts.group(2))));
      }
    }
    set(Settings.RESOURCE_ATTRIBUTES, String.join(",", attributes), Settings.OLD_TAGS);
    translations.add("JAEGER_TAGS as OTEL_RESOURCE_ATTRIBUTES");
  }

  /** Resolves a reference to another variable, such as <code>${POD_NAME:none}</code>. */
  private String resolved(String value) {
    Matcher reference = REFERENCE.matcher(value);
    if (!reference.matches()) {
      return value;
    }
    String property = reference.group(1).strip().toLowerCase(Locale.ROOT).replace('_', '.');
    String fallback = reference.group(2) == null ? "" : reference.group(2).strip();
    return settings.getString(property, fallback);
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, UTF_8).replace("+", "%20");
  }

  /**
   * The collector takes precedence, as in Jaeger's clients. Addresses may contain a password: none
   * is logged.
   */
  private void exporter() {
    Optional<String> endpoint = Settings.OLD_ENDPOINT.given(settings);
    Optional<String> host = Settings.OLD_AGENT_HOST.given(settings);
    // For a service named jaeger-agent, Kubernetes sets the port to "tcp://10.0.0.1:6831".
    Optional<String> port =
        Settings.OLD_AGENT_PORT
            .given(settings)
            .filter(text -> !text.contains("://"))
            .filter(this::isPort);
    if (endpoint.isPresent()) {
      set(Settings.EXPORTERS, "jaeger-thrift", Settings.OLD_ENDPOINT);
      set(Settings.JAEGER_ENDPOINT, endpoint.get(), Settings.OLD_ENDPOINT);
      translations.add(
          "JAEGER_ENDPOINT as OTEL_TRACES_EXPORTER=jaeger-thrift with"
              + " OTEL_EXPORTER_JAEGER_ENDPOINT");
    } else if (host.isPresent() || port.isPresent()) {
      set(
          Settings.EXPORTERS,
          "jaeger-agent",
          host.isPresent() ? Settings.OLD_AGENT_HOST : Settings.OLD_AGENT_PORT);
      host.ifPresent(name -> set(Settings.JAEGER_AGENT_HOST, name, Settings.OLD_AGENT_HOST));
      port.ifPresent(number -> set(Settings.JAEGER_AGENT_PORT, number, Settings.OLD_AGENT_PORT));
      translations.add(
          "JAEGER_AGENT_HOST and _PORT as OTEL_TRACES_EXPORTER=jaeger-agent with"
              + " OTEL_EXPORTER_JAEGER_AGENT_HOST and _PORT");
    }
  }

  private boolean isPort(String text) {
    try {
      Settings.JAEGER_AGENT_PORT.given(
          DefaultConfigProperties.createFromMap(
              Map.of(Settings.JAEGER_AGENT_PORT.property(), text)));
      return true;
    } catch (ConfigurationException e) {
      report.warn(
          String.format(
              "%s: must be %s, got %s. It is ignored.",
              Settings.OLD_AGENT_PORT, Settings.JAEGER_AGENT_PORT.allowed(), text));
      return false;
    }
  }

  private void sampler() {
    Optional<String> type = Settings.OLD_SAMPLER.given(settings);
    if (type.isEmpty()) {
      return;
    }
    switch (type.get().toLowerCase(Locale.ROOT)) {
      case "const" -> sampler((int) samplerParameter(Double.MAX_VALUE) != 0);
      case "probabilistic" ->
          sampler("parentbased_traceidratio", Double.toString(samplerParameter(1)));
      case "ratelimiting" -> {
        int limit = (int) samplerParameter(Integer.MAX_VALUE);
        if (limit > 0) {
          sampler("meshspan_rate_limited", Integer.toString(limit));
        } else {
          sampler(false);
        }
      }
      default ->
          report.warn(
              "JAEGER_SAMPLER_TYPE="
                  + type.get()
                  + " is not supported, and every trace is kept. Set OTEL_TRACES_SAMPLER instead,"
                  + " for example to meshspan_adaptive or jaeger_remote.");
    }
  }

  /** Parses the parameter as a number for every type: "1.0" is the same as "1". */
  private double samplerParameter(double max) {
    String text = Settings.OLD_SAMPLER_ARGUMENT.given(settings).orElse("").strip();
    if (text.isEmpty()) {
      return DEFAULT_SAMPLER_PARAMETER;
    }
    try {
      double parameter = Double.parseDouble(text);
      if (parameter >= 0 && parameter <= max) {
        return parameter;
      }
    } catch (NumberFormatException e) {
      // Handled like a number out of range.
    }
    report.warn(
        String.format(
            "JAEGER_SAMPLER_PARAM=%s is invalid for this sampler type; the default of Jaeger's"
                + " clients, %s, is used.",
            text, DEFAULT_SAMPLER_PARAMETER));
    return DEFAULT_SAMPLER_PARAMETER;
  }

  private void sampler(boolean isAlwaysOn) {
    String name = isAlwaysOn ? "parentbased_always_on" : "parentbased_always_off";
    set(Settings.SAMPLER, name, Settings.OLD_SAMPLER);
    translations.add("JAEGER_SAMPLER_TYPE as OTEL_TRACES_SAMPLER=" + name);
  }

  private void sampler(String name, String argument) {
    set(Settings.SAMPLER, name, Settings.OLD_SAMPLER);
    set(Settings.SAMPLER_ARGUMENT, argument, Settings.OLD_SAMPLER_ARGUMENT);
    translations.add(
        String.format(
            "JAEGER_SAMPLER_TYPE as OTEL_TRACES_SAMPLER=%s with OTEL_TRACES_SAMPLER_ARG=%s",
            name, argument));
  }

  /** W3C headers are always sent too, for services that support nothing else. */
  private void propagation() {
    if (!Settings.OLD_PROPAGATION.isGiven(settings)) {
      return;
    }
    List<String> propagators = new ArrayList<>(List.of("tracecontext", "baggage"));
    for (String format : Settings.OLD_PROPAGATION.given(settings).orElseThrow().split(",", -1)) {
      String name = PROPAGATOR_OF_FORMAT.get(format.strip().toLowerCase(Locale.ROOT));
      if (name == null) {
        report.warn(
            String.format(
                "JAEGER_PROPAGATION: \"%s\" is ignored; it must be jaeger, b3 or w3c.",
                format.strip()));
      } else if (isPropagator(name, ConfigurablePropagatorProvider.class.getClassLoader())) {
        propagators.add(name);
      } else if (!propagators.contains(name)) {
        report.warn(
            "JAEGER_PROPAGATION="
                + format.strip()
                + " has no effect: traces break at services that do not support W3C headers. Add"
                + " io.opentelemetry:opentelemetry-extension-trace-propagators to the class path.");
      }
    }
    String all = String.join(",", propagators);
    set(PROPAGATORS, all, Settings.OLD_PROPAGATION);
    translations.add("JAEGER_PROPAGATION as OTEL_PROPAGATORS=" + all);
  }

  static boolean isPropagator(String name, ClassLoader classes) {
    return ServiceLoader.load(ConfigurablePropagatorProvider.class, classes).stream()
        .anyMatch(each -> each.get().getName().equals(name));
  }

  private void reportTranslations() {
    if (!translations.isEmpty()) {
      report.remark(
          Level.INFO,
          "Deprecated settings are used: " + String.join("; ", translations) + ". Replace them.");
    }
  }
}
