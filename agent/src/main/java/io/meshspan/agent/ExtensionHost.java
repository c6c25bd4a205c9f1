package io.meshspan.agent;

import io.meshspan.agent.evidence.Evidence;
import io.meshspan.agent.evidence.EvidenceChannel;
import io.meshspan.agent.evidence.EvidenceHost;
import io.meshspan.agent.evidence.JvmLaunch;
import io.meshspan.agent.evidence.ReportPeriods;
import io.meshspan.agent.evidence.exit.ProcessEnd;
import io.meshspan.api.Meshspan;
import io.meshspan.api.runtime.ExitReason;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.lang.instrument.Instrumentation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends evidence with the SDK of OpenTelemetry's agent. Thread-safe. */
final class ExtensionHost implements EvidenceHost {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.agent");

  /** The API for extensions has no way to the {@link Instrumentation}. */
  private static final String HOLDER = "io.opentelemetry.javaagent.bootstrap.InstrumentationHolder";

  private static final int STATUS_SECONDS = 60;
  private static final int FLUSH_SECONDS = 2;

  private final OpenTelemetrySdk sdk;
  private final ConfigProperties settings;
  private final OpenTelemetry unsampled = AgentPipeline.PIPELINE.unsampled();
  private final EvidenceChannel channel =
      new EvidenceChannel(Meshspan.of(unsampled), Attributes.empty(), false);
  private final long startedAt = System.nanoTime();
  private volatile boolean hasFailed;
  private volatile boolean hasDeclaredSpan;
  private boolean isPrepared;

  ExtensionHost(OpenTelemetrySdk sdk, ConfigProperties settings) {
    this.sdk = sdk;
    this.settings = settings;
  }

  void start() {
    try {
      var unused = JvmLaunch.current(); // while there are descriptors
      Object instrumentation = Class.forName(HOLDER).getMethod("getInstrumentation").invoke(null);
      boolean isOn = Evidence.start((Instrumentation) instrumentation, this).isPresent();
      String destinations = AgentPipeline.PIPELINE.destinations();
      inform(
          ("Meshspan's extension is active, " + (isOn ? "with" : "without") + " JVM diagnostics")
              + (destinations.isEmpty() ? "." : "; spans go to " + destinations + "."));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warn("Meshspan cannot observe this JVM's logs, threads and exit.", e);
    }
  }

  @Override
  public String setting(String property) {
    return settings.getString(property, "").strip();
  }

  @Override
  public SpanContext currentSpan() {
    return Span.current().getSpanContext();
  }

  @Override
  public Optional<EvidenceChannel> channel(Urgency urgency) {
    return Optional.of(channel);
  }

  @Override
  public void onExport(Consumer<List<SpanData>> listener) {
    AgentPipeline.PIPELINE.onExport(listener);
  }

  @Override
  public void onDeclaredSpan() {
    hasDeclaredSpan = true;
  }

  @Override
  public int statusSeconds() {
    return isNode() ? STATUS_SECONDS : 0;
  }

  /** A short run that ends in order sends neither a status nor its exit. */
  @Override
  public boolean isNode() {
    return hasFailed
        || hasDeclaredSpan
        || System.nanoTime() - startedAt >= ReportPeriods.nanos(STATUS_SECONDS);
  }

  /** Loads the code of a flush. That of the whole SDK would hasten tail sampling. */
  @Override
  public void prepareHalt() {
    if (!isPrepared && unsampled instanceof OpenTelemetrySdk queues) {
      isPrepared = true;
      queues.getSdkTracerProvider().forceFlush();
    }
  }

  @Override
  public void beginExit(ProcessEnd end) {
    if (end.isFailure()) {
      hasFailed = true;
      AgentPipeline.PIPELINE.omitNodeStop();
    }
  }

  /** After an orderly end, the shutdown hook of OpenTelemetry's agent sends the spans. */
  @Override
  public void endExit(ProcessEnd end) {
    if (end.isFailure() || end.reason() == ExitReason.HALT) {
      sdk.getSdkTracerProvider().forceFlush().join(FLUSH_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Override
  public void inform(String message) {
    LOGGER.info(message);
  }

  @Override
  public void warn(String message, Throwable failure) {
    LOGGER.log(Level.WARNING, message, failure);
  }
}
