package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.ArrayList;
import java.util.List;

/** Both span engines: OpenTelemetry's SDK, as the reference, and Meshspan's. */
enum TestedEngine {
  OPENTELEMETRY,
  MESHSPAN;

  static final Resource RESOURCE = Resource.create(Attributes.builder().put("of", "all").build());

  /** A provider with its shutdown. */
  record Started(TracerProvider tracers, SdkTracerProvider owner) {}

  TracerProvider start(Sampler sampler, SpanLimits limits, SpanProcessor... processors) {
    return open(sampler, limits, processors).tracers();
  }

  Started open(Sampler sampler, SpanLimits limits, SpanProcessor... processors) {
    ShutdownListener closing = new ShutdownListener();
    var builder =
        SdkTracerProvider.builder()
            .setResource(RESOURCE)
            .setSampler(sampler)
            .setSpanLimits(limits)
            .addSpanProcessor(closing);
    List<SpanProcessor> all = new ArrayList<>(List.of(processors));
    all.forEach(builder::addSpanProcessor);
    SdkTracerProvider provider = builder.build();
    return new Started(
        this == OPENTELEMETRY ? provider : new SpanEngine(provider, RESOURCE, all, closing),
        provider);
  }
}
