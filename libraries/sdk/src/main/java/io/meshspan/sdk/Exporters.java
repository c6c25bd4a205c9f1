package io.meshspan.sdk;

import io.meshspan.sdk.export.Addressed;
import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.export.Target;
import io.meshspan.sdk.export.TokenFile;
import io.meshspan.sdk.file.Queues;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Replaces OpenTelemetry's batch processor, which has one queue for all exporters, with Meshspan's,
 * which has a queue for each.
 */
final class Exporters {
  private static final String OTLP = "otlp";
  private static final String DEFAULT_GRPC_ENDPOINT = "http://localhost:4317";

  private final List<Target> targets = new ArrayList<>();
  private final Delivery delivery;
  private final BiFunction<List<Target>, ConfigProperties, BatchExport> queues;
  private final UnaryOperator<SpanExporter> decorator;

  /**
   * Creates a registry without exporters.
   *
   * @param queues starts the queues and their exporters
   * @param decorator wraps each exporter
   */
  Exporters(
      Delivery delivery,
      BiFunction<List<Target>, ConfigProperties, BatchExport> queues,
      UnaryOperator<SpanExporter> decorator) {
    this.delivery = delivery;
    this.queues = queues;
    this.decorator = decorator;
  }

  /**
   * Registers an exporter. Returns an exporter without effect, for the processor that is replaced.
   */
  SpanExporter register(
      SpanExporter exporter, ConfigProperties settings, Optional<TokenFile> token) {
    Target target = target(exporter, settings);
    long sameType = targets.stream().filter(each -> each.name().startsWith(target.name())).count();
    String name = sameType == 0 ? target.name() : target.name() + "-" + (sameType + 1);
    boolean hasToken = token.isPresent() && target.name().equals(OTLP);
    SpanExporter sender = hasToken ? token.get().addTo(exporter) : exporter;
    targets.add(new Target(name, target.endpoint(), target.setting(), decorator.apply(sender)));
    return SpanExporter.composite();
  }

  /** Replaces the first processor with Meshspan's, and all others with nothing. */
  SpanProcessor replace(SpanProcessor processor, ConfigProperties settings) {
    processor.shutdown();
    return delivery.hasExporters() ? SpanProcessor.composite() : start(targets, settings);
  }

  private BatchExport start(List<Target> all, ConfigProperties settings) {
    BatchExport export = queues.apply(List.copyOf(all), settings);
    delivery.setExport(export);
    return export;
  }

  /** Starts the exporters of a configuration file. */
  record FileQueues(Exporters exporters) implements Queues {
    @Override
    public SpanProcessor start(List<Target> targets, ConfigProperties settings) {
      return exporters.start(
          targets.stream()
              .map(
                  target ->
                      new Target(
                          target.name(),
                          target.endpoint(),
                          target.setting(),
                          exporters.decorator.apply(target.exporter())))
              .toList(),
          settings);
    }

    @Override
    public void notKept(long spans) {
      exporters.delivery.notKept(spans);
    }
  }

  private static Target target(SpanExporter exporter, ConfigProperties settings) {
    if (exporter instanceof Addressed known) {
      return new Target(known.name(), known.endpoint(), known.setting(), exporter);
    }
    String type = exporter.getClass().getSimpleName();
    List<String> names = Settings.EXPORTERS.of(settings);
    String only = names.isEmpty() ? OTLP : names.get(0); // an extension may wrap the exporter
    if (type.startsWith("Otlp") || (names.size() <= 1 && only.equals(OTLP))) {
      return new Target(OTLP, otlpEndpoint(settings), Settings.OTLP_ENDPOINT.variable(), exporter);
    }
    String name = type.replaceAll("(Span)?Exporter$", "").toLowerCase(Locale.ROOT);
    return new Target(names.size() == 1 || name.isEmpty() ? only : name, "", "", exporter);
  }

  private static String otlpEndpoint(ConfigProperties settings) {
    String protocol =
        Settings.OTLP_TRACES_PROTOCOL
            .given(settings)
            .or(() -> Settings.OTLP_PROTOCOL.given(settings))
            .orElse("");
    return Settings.OTLP_TRACES_ENDPOINT
        .given(settings)
        .or(() -> Settings.OTLP_ENDPOINT.given(settings))
        .orElseGet(
            () ->
                protocol.equals("grpc")
                    ? DEFAULT_GRPC_ENDPOINT
                    : Settings.OTLP_ENDPOINT.of(settings));
  }
}
