package io.meshspan.sdk;

import io.meshspan.sdk.pause.PauseDetector;
import io.meshspan.sdk.settings.Settings;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records the spans about the process itself: {@code mesh.node_start} with the SDK's start or first
 * span, {@code mesh.node_pause} after each pause, and {@code mesh.node_stop} with the shutdown.
 * They pass no sampler: each is rare, and without the last one a deployment looks like a crash.
 */
final class ProcessSpans implements SpanProcessor {
  private final SpanProcessor next;
  private final SpanProcessor destination;
  private final Resource resource;
  private final boolean isAuto;
  private volatile boolean hasLifecycle;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final Optional<PauseDetector> pauses;
  private final AtomicBoolean isStopped = new AtomicBoolean();
  private final ProcessEnd end = new ProcessEnd();
  private Tracer tracer;

  ProcessSpans(SpanProcessor next, Resource resource, ConfigProperties settings) {
    this(next, next, resource, settings);
  }

  /** Passes the application's spans to {@code next}, and its own to {@code destination}. */
  ProcessSpans(
      SpanProcessor next, SpanProcessor destination, Resource resource, ConfigProperties settings) {
    this.destination = destination;
    this.next = next;
    this.resource = resource;
    isAuto = Settings.NODE_LIFECYCLE.of(settings).equals("auto");
    hasLifecycle = !Settings.NODE_LIFECYCLE.of(settings).equals("off");
    Duration threshold = Settings.PAUSE_THRESHOLD.of(settings);
    pauses =
        threshold.isZero()
            ? Optional.empty()
            : Optional.of(new PauseDetector(threshold, this::spanBuilder));
  }

  void start() {
    if (!isAuto) { // a span would fix the context storage before the application has wrapped it
      recordStart();
    } else if (hasLifecycle) {
      end.watchMain();
    }
    pauses.ifPresent(PauseDetector::start);
  }

  private void recordStart() {
    if (!isStarted.get() && isStarted.compareAndSet(false, true)) {
      recordLifecycle("mesh.node_start");
    }
  }

  void omitStop() {
    hasLifecycle = false;
  }

  private void recordLifecycle(String name) {
    if (hasLifecycle) {
      SpanBuilder span = spanBuilder(name);
      if (resource.getAttribute(CodeResource.NODE_ID) == null) {
        span.setAttribute(
            CodeResource.NODE_ID, resource.getAttribute(AttributeKey.stringKey("service.name")));
      }
      span.startSpan().end();
    }
  }

  private synchronized SpanBuilder spanBuilder(String name) {
    recordStart();
    if (tracer == null) {
      // The application's provider starts no spans once its shutdown has begun.
      tracer =
          SdkTracerProvider.builder()
              .setResource(resource)
              .addSpanProcessor(destination)
              .build()
              .get("io.meshspan.sdk");
    }
    return tracer
        .spanBuilder(name)
        .setNoParent()
        .setAttribute(CodeResource.NODE_ID, resource.getAttribute(CodeResource.NODE_ID));
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {
    next.onStart(parent, span);
  }

  @Override
  public boolean isStartRequired() {
    return next.isStartRequired();
  }

  @Override
  public void onEnd(ReadableSpan span) {
    recordStart();
    next.onEnd(span);
  }

  @Override
  public boolean isEndRequired() {
    return next.isEndRequired();
  }

  @Override
  public CompletableResultCode forceFlush() {
    return next.forceFlush();
  }

  @Override
  public CompletableResultCode shutdown() {
    if (isStopped.compareAndSet(false, true)) {
      pauses.ifPresent(PauseDetector::close);
      if (isStarted.getAndSet(true) && (!isAuto || end.isGraceful())) {
        recordLifecycle("mesh.node_stop");
      }
    }
    return next.shutdown();
  }

  @Override
  public String toString() {
    return next.toString();
  }
}
