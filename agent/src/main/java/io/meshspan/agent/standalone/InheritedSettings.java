package io.meshspan.agent.standalone;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which of the process's settings the agent inherits. They may be those of the
 * application's own OpenTelemetry, and credentials must reach only the receiver that they are for.
 */
final class InheritedSettings {
  private static final String OTLP = "otel.exporter.otlp.";
  private static final String TRACES = OTLP + "traces.";
  private static final List<String> SIGNALS = List.of(TRACES, OTLP + "metrics.", OTLP + "logs.");
  private static final String ENDPOINT = "endpoint";
  private static final List<String> CREDENTIALS =
      List.of("headers", "certificate", "client.key", "client.certificate");
  private static final List<String> TRANSPORT = List.of("protocol", "compression");
  private static final List<String> CONFIG_FILES =
      List.of("otel.config.file", "otel.experimental.config.file");
  private static final String EXPORTERS = "otel.traces.exporter";
  private static final String SAMPLER = "otel.traces.sampler";

  private final Map<String, String> argument;
  private final String endpoint;
  private final Map<String, String> process = new HashMap<>();
  private final List<Map<String, String>> sources = new ArrayList<>();
  private final Map<String, String> overrides = new HashMap<>();
  private final Set<String> ignored = new TreeSet<>();

  InheritedSettings(Map<String, String> argument, Map<?, ?> variables, Map<?, ?> properties) {
    this.argument = argument;
    endpoint = argument.getOrDefault(TRACES + ENDPOINT, argument.getOrDefault(OTLP + ENDPOINT, ""));
    sources.add(byProperty(variables));
    sources.add(byProperty(properties));
    sources.forEach(process::putAll);
    preferArgument();
    if (!endpoint.isEmpty()) {
      sources.add(fileOfOpenTelemetrysAgent());
      selectOtlp();
      if (namesAnotherReceiver()) {
        separateReceivers();
      }
    }
  }

  /** Values that replace those of the process and the argument, by property; "" unsets one. */
  Map<String, String> overrides() {
    return overrides;
  }

  /** The variable names of the ignored settings that an operator may have meant for Meshspan. */
  Set<String> ignored() {
    return ignored;
  }

  /** The usual spelling of a setting's system property. */
  static String property(Object name) {
    return name.toString().toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
  }

  private static Map<String, String> byProperty(Map<?, ?> settings) {
    Map<String, String> values = new HashMap<>();
    for (Map.Entry<?, ?> each : settings.entrySet()) {
      if (each.getValue() instanceof String value && !value.isBlank()) {
        values.put(property(each.getKey()), value.strip());
      }
    }
    return values;
  }

  /** The file may name the receiver whose credentials are in a variable. */
  private Map<String, String> fileOfOpenTelemetrysAgent() {
    String path = process.get("otel.javaagent.configuration.file");
    Properties settings = new Properties();
    try {
      if (path != null && Files.isRegularFile(Path.of(path))) {
        try (InputStream in = Files.newInputStream(Path.of(path))) {
          settings.load(in);
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      // OpenTelemetry's agent cannot read it either, and says so.
    }
    return byProperty(settings);
  }

  /** OpenTelemetry prefers a setting for traces to that for all signals, wherever each is set. */
  private void preferArgument() {
    for (String name : argument.keySet()) {
      if (name.startsWith(OTLP)) {
        String ofTraces = TRACES + name.substring(OTLP.length());
        overrides.put(ofTraces, argument.getOrDefault(ofTraces, ""));
      }
    }
  }

  /** The exporter "none" stays, since operators use it to turn tracing off. */
  private void selectOtlp() {
    CONFIG_FILES.forEach(this::unset);
    if (!process.getOrDefault(EXPORTERS, "").matches("(?i)(.*,)?\\s*(otlp|none)\\s*(,.*)?")) {
      unset(EXPORTERS);
    }
  }

  private boolean namesAnotherReceiver() {
    return isForAnother(OTLP)
        || SIGNALS.stream().anyMatch(this::isForAnother)
        || CONFIG_FILES.stream().anyMatch(process::containsKey);
  }

  /** An endpoint counts even if a property overrides it: its headers may still be in force. */
  private boolean isForAnother(String prefix) {
    return sources.stream().anyMatch(each -> isAnother(each.get(prefix + ENDPOINT)));
  }

  private boolean isAnother(String url) {
    return url != null && !receiver(url).equals(receiver(endpoint));
  }

  /** The same text for the usual spellings of one receiver's address. */
  private static String receiver(String url) {
    return url.toLowerCase(Locale.ROOT)
        .replaceFirst("(/v1/(traces|metrics|logs))?/*$", "/")
        .replaceFirst("^(http://[^/]*):80/", "$1/")
        .replaceFirst("^(https://[^/]*):443/", "$1/")
        .replaceFirst("://localhost(?=[:/])", "://127.0.0.1");
  }

  private void separateReceivers() {
    TRANSPORT.forEach(this::separate);
    for (String name : CREDENTIALS) {
      separate(name);
      noteIgnored(OTLP + name);
      if (!isInherited(TRACES)) {
        noteIgnored(TRACES + name);
      }
    }
    boolean isRemote = process.getOrDefault(SAMPLER, "").matches("(?i).*jaeger_remote");
    if (isRemote && (isForAnother(OTLP) || isForAnother(TRACES))) {
      unset(SAMPLER);
      unset(SAMPLER + ".arg");
    }
  }

  /** Gives each signal the value for its own receiver, and leaves none for all signals. */
  private void separate(String name) {
    overrides.put(OTLP + name, "");
    for (String signal : SIGNALS) {
      overrides.put(signal + name, argument.getOrDefault(signal + name, value(signal, name)));
    }
  }

  private String value(String signal, String name) {
    if (!signal.equals(TRACES)) {
      if (isAnother(argument.get(signal + ENDPOINT))) {
        return "";
      }
      boolean keepsItsReceiver =
          isAnother(process.get(signal + ENDPOINT)) || !argument.containsKey(OTLP + ENDPOINT);
      if (keepsItsReceiver && !argument.containsKey(signal + ENDPOINT)) {
        return process.getOrDefault(signal + name, process.getOrDefault(OTLP + name, ""));
      }
    }
    String inherited = isInherited(signal) ? process.getOrDefault(signal + name, "") : "";
    return argument.getOrDefault(OTLP + name, inherited);
  }

  /** Whether the process names no other receiver for this signal. */
  private boolean isInherited(String signal) {
    return !isForAnother(signal)
        && (process.containsKey(signal + ENDPOINT) || !isForAnother(OTLP))
        && CONFIG_FILES.stream().noneMatch(process::containsKey);
  }

  private void unset(String property) {
    overrides.put(property, argument.getOrDefault(property, ""));
    noteIgnored(property);
  }

  private void noteIgnored(String property) {
    if (process.containsKey(property) && !argument.containsKey(property)) {
      ignored.add(property.toUpperCase(Locale.ROOT).replace('.', '_'));
    }
  }
}
