package io.meshspan.sdk;

import io.meshspan.sdk.engine.EngineChoice;
import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.export.LazyHttpSender;
import io.meshspan.sdk.export.OtlpExporter;
import io.meshspan.sdk.export.Target;
import io.meshspan.sdk.export.TokenFile;
import io.meshspan.sdk.file.FileComponents;
import io.meshspan.sdk.file.ProcessSettings;
import io.meshspan.sdk.inflight.OpenSpans;
import io.meshspan.sdk.redaction.Redaction;
import io.meshspan.sdk.settings.Catalogue;
import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.settings.OtlpConnection;
import io.meshspan.sdk.settings.Setting;
import io.meshspan.sdk.settings.Settings;
import io.meshspan.sdk.slow.SlowSpans;
import io.meshspan.sdk.slow.ThreadContexts;
import io.meshspan.sdk.tail.TailSampling;
import io.meshspan.sdk.tls.RenewedTls;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The path of an ended span: metrics (recorded by the API), head sampler ({@code
 * OTEL_TRACES_SAMPLER}), redaction ({@code MESHSPAN_REDACTION}), tail sampling ({@code
 * MESHSPAN_TAIL_SAMPLING}), then a queue ({@code OTEL_BSP_*}) and a spool ({@code
 * MESHSPAN_SPOOL_*}) for each exporter ({@code OTEL_TRACES_EXPORTER}). One instance per SDK.
 */
final class Pipeline {
  static final String FILE_READER =
      "io.opentelemetry.sdk.autoconfigure.declarativeconfig.DeclarativeConfiguration";

  private final CodeSettings code;
  private final SettingsReport report;
  private final Delivery delivery = new Delivery();
  private final OpenSpans openSpans = new OpenSpans();
  private final SlowSpans slowSpans = new SlowSpans(openSpans, this::unsampled);
  private final Exporters exporters;
  private final AtomicReference<Resource> exported = new AtomicReference<>();
  private final AtomicReference<Redaction> redaction = new AtomicReference<>();
  private final RemoteSamplers remoteSamplers = new RemoteSamplers(this::token);
  private Optional<TokenFile> token = Optional.empty();
  private volatile SpanProcessor afterSampling; // null without an exporter
  private volatile ProcessSpans process; // the same
  private volatile boolean isApplied;
  private volatile Optional<FilePipeline> file = Optional.empty();
  private volatile Optional<LogFilters> filters = Optional.empty();

  /**
   * Creates a pipeline.
   *
   * @param queues starts the queues and their exporters
   */
  Pipeline(
      CodeSettings code,
      SettingsReport report,
      BiFunction<List<Target>, ConfigProperties, BatchExport> queues) {
    this.code = code;
    this.report = report;
    exporters = new Exporters(delivery, queues, this::decorate);
  }

  /**
   * Builds an SDK with this pipeline from the settings of this process.
   *
   * @param engine selects the span engine
   * @throws ConfigurationException if a setting is invalid
   */
  OpenTelemetrySdk build(EngineChoice engine) {
    filters = Optional.of(LogFilters.install());
    AutoConfiguredOpenTelemetrySdkBuilder builder = AutoConfiguredOpenTelemetrySdk.builder();
    ComponentLoader components =
        supportsConfigurationFile() // OTEL_CONFIG_FILE replaces everything below
            ? new FileComponents(new Exporters.FileQueues(exporters), code.settings())
            : ComponentLoader.forClassLoader(builder.getClass().getClassLoader());
    builder.setComponentLoader(LazyHttpSender.within(remoteSamplers.watch(components)));
    engine.watch(builder).disableShutdownHook(); // Meshspan's hook has a time limit and is optional
    builder.addPropertiesSupplier(Catalogue::presets);
    addTo(builder, Catalogue.presets());
    OpenTelemetrySdk sdk = builder.build().getOpenTelemetrySdk();
    try {
      var unused = addToFile(sdk, code.settings());
    } catch (ConfigurationException e) {
      sdk.shutdown();
      throw e;
    }
    return sdk;
  }

  /**
   * Adds redaction to an SDK that was built without this pipeline, as from a configuration file.
   *
   * @param defaults values for what the process does not set
   * @throws ConfigurationException if a setting of redaction is invalid
   */
  Optional<FilePipeline> addToFile(OpenTelemetrySdk sdk, Map<String, String> defaults) {
    slowSpans.setSpanLimits(sdk.getSdkTracerProvider()::getSpanLimits);
    if (isApplied) {
      return Optional.empty();
    }
    isApplied = true;
    file = FilePipeline.addTo(sdk, new ProcessSettings(defaults).properties(), report);
    file.ifPresent(pipeline -> pipeline.add(slowSpans, openSpans, report));
    if (!delivery.hasExporters()) {
      file.flatMap(FilePipeline::queues).ifPresent(delivery::setExport);
    }
    return file;
  }

  /** Undoes what {@link #build} did besides the SDK. Call it after a failed build, too. */
  void release() {
    slowSpans.close();
    remoteSamplers.shutDown();
    filters.ifPresent(LogFilters::close);
  }

  /**
   * Adds this pipeline to an SDK that is configured elsewhere.
   *
   * @param defaults that SDK's values for unset properties
   */
  void addTo(AutoConfigurationCustomizer sdk, Map<String, String> defaults) {
    new DerivedSettings(code, report).addTo(sdk, defaults);
    CodeResource resource = new CodeResource(code.resource());
    sdk.addResourceCustomizer(resource::addTo)
        .addResourceCustomizer(
            (resolved, settings) -> {
              isApplied = true;
              report.setInForce(settings);
              if (isDisabled(settings)) {
                return resolved;
              }
              redaction.set(check(settings)); // the resource is built before any processor
              if (!Settings.SLOW_SPAN_THRESHOLD.of(settings).isZero()) {
                ThreadContexts.install(); // exporters and the span of the start use a context
              }
              exported.set(redaction.get().redacted(resolved));
              return exported.get();
            })
        .addPropertiesCustomizer(
            settings -> {
              // Registered late, so that exporters from extensions on the class path are included.
              sdk.addSpanExporterCustomizer(
                  (exporter, all) -> exporters.register(exporter, all, token(all)));
              return Map.of();
            })
        .addSpanProcessorCustomizer(
            (processor, settings) -> beforeQueues(exporters.replace(processor, settings), settings))
        .addSpanProcessorCustomizer((next, settings) -> redaction.get().before(next))
        .addSpanProcessorCustomizer(slowSpans::before)
        .addSpanProcessorCustomizer((next, settings) -> openSpans.before(next));
  }

  /** The exporter and the remote sampler share it, so that a problem is logged once. */
  private Optional<TokenFile> token(ConfigProperties settings) {
    if (token.isEmpty()) {
      token = Settings.TOKEN_FILE.given(settings).map(TokenFile::new);
    }
    return token;
  }

  static boolean isDisabled(ConfigProperties settings) {
    return Settings.DISABLED.of(settings).equals("true");
  }

  /**
   * Checks the settings that are unsafe to ignore: endpoints, TLS files and redaction.
   *
   * @return the redaction that they configure
   * @throws ConfigurationException if one is invalid
   */
  Redaction check(ConfigProperties settings) {
    Catalogue.check(settings);
    if (!Settings.REDACTED.isGiven(settings) && !Settings.REDACTION.of(settings).equals("keep")) {
      Optional<String> misspelt =
          Environment.ofThisProcess()
              .misspeltRedactionList()
              .or(Environment.ofCode(code.settings())::misspeltRedactionList);
      if (misspelt.isPresent()) {
        throw new ConfigurationException(
            misspelt.get()
                + " is not a setting, and ignoring it could send sensitive attributes unredacted."
                + " The list of such attributes is "
                + Settings.REDACTED);
      }
    }
    PrivacySettings.checkSpelling(settings, code);
    warnOfUnusedTls(OtlpConnection.ofTraces(settings));
    return Redaction.of(settings);
  }

  private void warnOfUnusedTls(OtlpConnection connection) {
    Optional<String> tls =
        code.tls()
            .map(context -> "The TLS context in the code")
            .or(() -> connection.tlsFile().map(Setting::variable));
    Optional<Setting<String>> endpoint = connection.clearTextEndpoint();
    if (tls.isPresent() && endpoint.isPresent()) {
      report.warn(
          String.format(
              "%s is set, but spans are sent unencrypted: %s must start with https:// for TLS.",
              tls.get(), endpoint.get()));
    }
  }

  Delivery delivery() {
    return delivery;
  }

  /** Creates an OpenTelemetry whose spans are redacted and exported, but pass no sampler. */
  OpenTelemetry unsampled() {
    return unsampled(SpanLimits.getDefault());
  }

  private OpenTelemetry unsampled(SpanLimits limits) {
    if (afterSampling == null) {
      return file.map(each -> each.unsampled(limits)).orElseGet(OpenTelemetry::noop);
    }
    SdkTracerProvider tracers =
        SdkTracerProvider.builder()
            .setResource(exported.get())
            .setSpanLimits(limits)
            .addSpanProcessor(redaction.get().before(afterSampling))
            .build();
    return OpenTelemetrySdk.builder().setTracerProvider(tracers).build();
  }

  void omitNodeStop() {
    file.ifPresent(FilePipeline::omitNodeStop);
    if (process != null) {
      process.omitStop();
    }
  }

  void measureWith(MeterProvider meters) {
    PipelineMetrics.add(meters, delivery, openSpans, slowSpans);
  }

  OpenSpans openSpans() {
    return openSpans;
  }

  private static boolean supportsConfigurationFile() {
    try {
      Class.forName(FILE_READER, false, Pipeline.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  private SpanProcessor beforeQueues(SpanProcessor queues, ConfigProperties settings) {
    if (!(queues instanceof BatchExport)) {
      return queues;
    }
    process = new ProcessSpans(queues, exported.get(), settings);
    afterSampling = process;
    SpanProcessor first =
        TailSampling.isWanted(settings)
            ? TailSampling.before(process, settings, delivery::notKept)
            : process;
    process.start(); // last, since an invalid setting would leave its thread running
    return first;
  }

  private SpanExporter decorate(SpanExporter exporter) {
    SpanExporter ours =
        code.tls()
            .map(context -> withTls(exporter, context))
            .orElseGet(() -> withOwnEncoder(exporter));
    return code.clockOffset().isPresent()
        ? new ClockOffsetExporter(ours, code.clockOffset().get())
        : ours;
  }

  /** Older Java agents contain an OpenTelemetry that lacks the required classes. */
  private static SpanExporter withOwnEncoder(SpanExporter exporter) {
    try {
      return OtlpExporter.of(exporter);
    } catch (LinkageError e) {
      return exporter;
    }
  }

  private static SpanExporter withTls(SpanExporter exporter, Supplier<SSLContext> context) {
    if (exporter instanceof OtlpGrpcSpanExporter) {
      throw new ConfigurationException(
          Settings.OTLP_PROTOCOL
              + ": must be http/protobuf if a TLS context is set in code, got grpc");
    }
    return OtlpExporter.of(exporter, new RenewedTls(context));
  }

  /**
   * Checks all settings as a start does, without sending anything, not even spans in the spool.
   *
   * @return the exporters
   * @throws ConfigurationException if a setting is invalid
   */
  static List<Target> dryRun(SettingsReport report) {
    return report.retryWithoutInvalid(
        () -> {
          List<Target> found = new ArrayList<>();
          Pipeline pipeline =
              new Pipeline(
                  CodeSettings.none(),
                  report,
                  (targets, settings) -> {
                    found.addAll(targets);
                    return BatchExport.start(List.of(), settings, Duration.ZERO);
                  });
          try {
            pipeline.build(new EngineChoice()).close();
          } finally {
            pipeline.release();
          }
          found.forEach(target -> target.exporter().shutdown());
          return found;
        });
  }
}
