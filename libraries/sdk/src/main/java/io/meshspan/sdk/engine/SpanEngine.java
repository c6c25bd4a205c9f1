package io.meshspan.sdk.engine;

import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerBuilder;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.common.InstrumentationScopeInfoBuilder;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records spans in place of OpenTelemetry's SDK, with the sampler, limits and processors of an
 * {@link SdkTracerProvider}. The provider also flushes, shuts down and disables scopes.
 * Thread-safe.
 */
final class SpanEngine implements TracerProvider {
  private final SdkTracerProvider configured;
  private final Resource resource;
  private final Processors processors;
  private final HeadSampling sampling;
  private final Map<InstrumentationScopeInfo, Tracer> tracers = new ConcurrentHashMap<>();
  private final ShutdownListener closing;
  private final AnchoredClock clock = new AnchoredClock();
  private final AttributeLayout layouts = AttributeLayout.empty();

  /**
   * Creates an engine for a provider with these processors.
   *
   * @param closing another of its processors, which observes the shutdown
   */
  SpanEngine(
      SdkTracerProvider configured,
      Resource resource,
      List<SpanProcessor> processors,
      ShutdownListener closing) {
    this.configured = configured;
    this.resource = resource;
    this.closing = closing;
    PluginFailures failures = new PluginFailures();
    this.processors = new Processors(processors, failures);
    sampling = new HeadSampling(configured.getSampler(), failures);
  }

  @Override
  public Tracer get(String scopeName) {
    return tracerBuilder(scopeName).build();
  }

  @Override
  public Tracer get(String scopeName, String scopeVersion) {
    return tracerBuilder(scopeName).setInstrumentationVersion(scopeVersion).build();
  }

  @Override
  public TracerBuilder tracerBuilder(String scopeName) {
    String name = scopeName == null ? "" : scopeName;
    return new ScopedTracerBuilder(name);
  }

  Resource resource() {
    return resource;
  }

  /** The current limits, which may change at run time. */
  SpanLimits limits() {
    return configured.getSpanLimits();
  }

  Processors processors() {
    return processors;
  }

  HeadSampling sampling() {
    return sampling;
  }

  /** The clock for a trace that starts at this {@code System.nanoTime()}. */
  AnchoredClock.Anchor clock(long tick) {
    return clock.at(tick);
  }

  /** An empty array for the attributes of a span: see {@link FlatAttributes}. */
  Object[] noAttributes() {
    return FlatAttributes.allocate(layouts);
  }

  boolean isClosed() {
    return closing.isShutDown();
  }

  void logLateSpan(String spanName) {
    closing.logLateSpan(spanName);
  }

  private final class ScopedTracerBuilder implements TracerBuilder {
    private final InstrumentationScopeInfoBuilder scope;
    private final TracerBuilder configuredBuilder;

    ScopedTracerBuilder(String name) {
      scope = InstrumentationScopeInfo.builder(name);
      configuredBuilder = configured.tracerBuilder(name);
    }

    @Override
    public TracerBuilder setSchemaUrl(String schemaUrl) {
      scope.setSchemaUrl(schemaUrl);
      configuredBuilder.setSchemaUrl(schemaUrl);
      return this;
    }

    @Override
    public TracerBuilder setInstrumentationVersion(String version) {
      scope.setVersion(version);
      configuredBuilder.setInstrumentationVersion(version);
      return this;
    }

    @Override
    public Tracer build() {
      return tracers.computeIfAbsent(
          scope.build(),
          info -> new EngineTracer(SpanEngine.this, info, configuredBuilder.build()));
    }
  }
}
