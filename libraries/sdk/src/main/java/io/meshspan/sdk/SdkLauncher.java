package io.meshspan.sdk;

import io.meshspan.api.annotation.Traced;
import io.meshspan.api.catalog.UntracedMethods;
import io.meshspan.sdk.engine.EngineChoice;
import io.meshspan.sdk.export.BatchExport;
import io.meshspan.sdk.inflight.OpenSpans;
import io.meshspan.sdk.settings.Environment;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Starts OpenTelemetry's SDK with Meshspan's pipeline. Separate from {@link MeshspanSdk}, which
 * must load with any version of OpenTelemetry on the class path.
 */
final class SdkLauncher {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");

  private final CodeSettings code;
  private final Duration limit;
  private final boolean closesAtExit;

  SdkLauncher(CodeSettings code, Duration limit, boolean closesAtExit) {
    this.code = code;
    this.limit = limit;
    this.closesAtExit = closesAtExit;
  }

  record Started(
      OpenTelemetry openTelemetry,
      Supplier<OpenTelemetry> unsampled,
      Shutdown shutdown,
      Delivery delivery,
      OpenSpans open,
      TracingStatus status) {
    static Started nothing(OpenTelemetry openTelemetry, TracingStatus status) {
      return new Started(
          openTelemetry,
          OpenTelemetry::noop,
          Shutdown.ofNothing(),
          new Delivery(),
          new OpenSpans(),
          status);
    }
  }

  /** Starts the process's global SDK, unless an OpenTelemetry is already active. */
  Started startGlobal() {
    GlobalRegistration global = GlobalRegistration.ofTheProcess();
    Optional<OpenTelemetry> existing = global.existing();
    if (existing.isPresent()) {
      return joined(existing.get());
    }
    if (global.isNoop()) {
      LOGGER.warning(
          "A library used the global OpenTelemetry before the SDK was started; its spans may be"
              + " missing. Start the SDK first.");
    }
    Started started = start();
    if (started.status().state() == TracingStatus.State.FAILED) {
      return started;
    }
    if (!global.register(started.openTelemetry(), started.shutdown())) {
      started.shutdown().close(); // another thread was faster
      return joined(global.existing().orElseGet(OpenTelemetry::noop));
    }
    return started;
  }

  private static Started joined(OpenTelemetry existing) {
    LOGGER.info(
        "OpenTelemetry is already active in this process (an agent, or an earlier start) and is"
            + " used; no second SDK is started. Settings in code and MESHSPAN_* settings have no"
            + " effect on it.");
    return Started.nothing(
        existing,
        new TracingStatus(
            TracingStatus.State.JOINED,
            "spans go to the OpenTelemetry that was active before: an agent, or an earlier start"));
  }

  /** Starts an SDK that is not registered globally. */
  Started start() {
    SettingsReport report = new SettingsReport();
    try {
      return report.retryWithoutInvalid(() -> start(report));
    } catch (ConfigurationException | IllegalArgumentException e) {
      return failed(Configuration.reasonWithRemedy(e));
    } finally {
      UntracedMethods.warning(Traced.class).ifPresent(LOGGER::warning);
      report.remarks().forEach(remark -> LOGGER.log(remark.level(), remark.text()));
      for (Environment each :
          List.of(Environment.ofThisProcess(), Environment.ofCode(code.settings()))) {
        for (String line : each.misspelt()) {
          LOGGER.warning(line);
        }
      }
    }
  }

  private Started start(SettingsReport report) {
    Pipeline pipeline =
        new Pipeline(
            code, report, (targets, settings) -> BatchExport.start(targets, settings, limit));
    try {
      return start(pipeline, report);
    } catch (RuntimeException | Error e) {
      pipeline.release();
      RecordCaches.clear();
      throw e;
    }
  }

  private Started start(Pipeline pipeline, SettingsReport report) {
    EngineChoice engine = new EngineChoice();
    OpenTelemetrySdk sdk = pipeline.build(engine);
    Shutdown shutdown = Shutdown.of(sdk, limit);
    shutdown.afterwards(pipeline::release);
    OpenTelemetry openTelemetry = engine.over(sdk);
    pipeline.measureWith(openTelemetry.getMeterProvider());
    if (closesAtExit) {
      shutdown.atExit();
    }
    return new Started(
        openTelemetry,
        pipeline::unsampled,
        shutdown,
        pipeline.delivery(),
        pipeline.openSpans(),
        status(pipeline.delivery(), report));
  }

  private static TracingStatus status(Delivery delivery, SettingsReport report) {
    Optional<String> file = Environment.ofThisProcess().value(Settings.CONFIG_FILE);
    if (delivery.hasExporters()) {
      return new TracingStatus(
          TracingStatus.State.EXPORTING, "spans go to " + delivery.destinations());
    }
    return file.map(
            path -> new TracingStatus(TracingStatus.State.EXPORTING, "as " + path + " says"))
        .orElseGet(
            () -> new TracingStatus(TracingStatus.State.DISABLED, Configuration.whyOff(report)));
  }

  /** Logs the reason; the application runs untraced. */
  static Started failed(String reason) {
    LOGGER.log(Level.WARNING, "Tracing is off: {0}.", reason);
    return Started.nothing(
        OpenTelemetry.noop(), new TracingStatus(TracingStatus.State.FAILED, reason));
  }
}
