package io.meshspan.sdk.file;

import io.meshspan.sdk.export.Addressed;
import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.export.OtlpExporter;
import io.meshspan.sdk.export.Target;
import io.meshspan.sdk.export.TokenFile;
import io.meshspan.sdk.redaction.Redaction;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.meshspan.sdk.tail.TailSampling;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The processor {@code meshspan} in the configuration file: redaction, tail sampling, and a queue
 * and spool for each of its exporters.
 */
public final class ProcessorComponent implements ComponentProvider {
  private static final String EXPORTERS = "exporters";
  private static final FileSettings SETTINGS =
      new FileSettings(
          Stream.of(
                  Settings.QUEUE_SIZE,
                  Settings.BATCH_SIZE,
                  Settings.DELAY,
                  Settings.ANSWER_TIMEOUT,
                  Settings.EXPORTER_HEADER,
                  Settings.SPOOL,
                  Settings.SPOOL_BYTES,
                  Settings.TAIL_SAMPLING,
                  Settings.TAIL_KEEP,
                  Settings.TAIL_SHARE,
                  Settings.TAIL_WAIT,
                  Settings.TAIL_SPANS,
                  Settings.PRIVACY,
                  Settings.REDACTION,
                  Settings.REDACTED,
                  Settings.REDACTION_KEY,
                  Settings.REDACTION_KEY_FILE)
              .collect(Collectors.toMap(ProcessorComponent::key, Function.identity())));

  private final Queues queues;
  private final Map<String, String> code;

  /** For the service loader. */
  public ProcessorComponent() {
    this(new StandaloneQueues(), Map.of());
  }

  ProcessorComponent(Queues queues, Map<String, String> code) {
    this.code = code;
    this.queues = queues;
  }

  /** MESHSPAN_SPOOL_DIRECTORY becomes spool_directory, OTEL_BSP_SCHEDULE_DELAY schedule_delay. */
  private static String key(Setting<?> setting) {
    return setting.property().replaceFirst("^(meshspan|otel[.]bsp)[.]", "").replace('.', '_');
  }

  @Override
  public Class<?> getType() {
    return SpanProcessor.class;
  }

  @Override
  public String getName() {
    return "meshspan";
  }

  @Override
  public Object create(DeclarativeConfigProperties properties) {
    List<DeclarativeConfigProperties> exporters =
        properties.getStructuredList(EXPORTERS, List.of());
    if (exporters.isEmpty()) {
      throw new DeclarativeConfigException(
          EXPORTERS + " is missing; add a list with otlp_http or another exporter");
    }
    Map<String, Object> own = new HashMap<>(DeclarativeConfigProperties.toMap(properties));
    own.remove(EXPORTERS);
    return SETTINGS.create(
        own,
        settings -> {
          ConfigProperties all = new ProcessSettings(code).with(settings);
          Redaction redaction = Redaction.of(all);
          List<Target> targets = new ArrayList<>();
          exporters.forEach(each -> targets.add(target(each, targets, redaction, properties)));
          SpanProcessor queue = queues.start(targets, settings);
          return new RedactingProcessor(
              TailSampling.isWanted(settings)
                  ? TailSampling.before(queue, settings, queues::notKept)
                  : queue,
              queue,
              redaction,
              all);
        });
  }

  private static Target target(
      DeclarativeConfigProperties properties,
      List<Target> before,
      Redaction redaction,
      DeclarativeConfigProperties file) {
    String name = properties.getPropertyKeys().stream().findFirst().orElse("");
    DeclarativeConfigProperties own = ExporterSettings.of(properties.get(name), file);
    // Older agents lack ComponentLoader.loadList.
    Iterable<ComponentProvider> providers =
        properties.getComponentLoader().load(ComponentProvider.class);
    SpanExporter exporter =
        StreamSupport.stream(providers.spliterator(), false)
            .filter(each -> each.getType() == SpanExporter.class && each.getName().equals(name))
            .findFirst()
            .map(each -> (SpanExporter) each.create(own))
            .orElseThrow(() -> new DeclarativeConfigException("unknown exporter \"" + name + "\""));
    String endpoint =
        exporter instanceof Addressed known ? known.endpoint() : own.getString("endpoint", "");
    long sameType = before.stream().filter(each -> each.name().startsWith(name)).count();
    return new Target(
        sameType == 0 ? name : name + "-" + (sameType + 1),
        endpoint,
        "endpoint in OTEL_CONFIG_FILE",
        new ResourceRedaction(forQueue(withToken(exporter, own)), redaction));
  }

  /** The token belongs to one exporter, since the others have other receivers. */
  private static SpanExporter withToken(SpanExporter exporter, DeclarativeConfigProperties own) {
    String file = own.getString("token_file", "");
    if (file.isBlank()) {
      return exporter;
    }
    if (own.getString("headers_list", "").matches("(?i)(.*,)?\\s*authorization\\s*=.*")
        || own.getStructuredList("headers", List.of()).stream()
            .anyMatch(header -> "authorization".equalsIgnoreCase(header.getString("name")))) {
      exporter.shutdown();
      throw new DeclarativeConfigException(
          "token_file and the header Authorization are both set; remove one of them");
    }
    return new TokenFile(Path.of(file)).addTo(exporter);
  }

  /** An OTLP exporter leaves retries to the queue, and reports responses to it. */
  private static SpanExporter forQueue(SpanExporter exporter) {
    try {
      return OtlpExporter.of(OtlpExporter.sendingOnce(exporter));
    } catch (LinkageError e) { // the OpenTelemetry of an older Java agent
      return exporter;
    }
  }

  /** Queues for an SDK that is not started by Meshspan. */
  private record StandaloneQueues() implements Queues {
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(10);

    @Override
    public SpanProcessor start(List<Target> targets, ConfigProperties settings) {
      return BatchExport.start(targets, settings, SHUTDOWN_LIMIT);
    }

    @Override
    public void notKept(long spans) {
      // Not reported.
    }
  }
}
