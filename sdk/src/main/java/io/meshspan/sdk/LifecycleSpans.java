package io.meshspan.sdk;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records {@code mesh.node_start} with the SDK's start, and {@code mesh.node_stop} with its
 * shutdown. They pass no sampler: without the latter, a deployment looks like a crash.
 */
final class LifecycleSpans implements SpanProcessor {
  private final SpanProcessor next;
  private final Tracer tracer;
  private final String nodeId;
  private final AtomicBoolean isStopped = new AtomicBoolean();

  private LifecycleSpans(SpanProcessor next, Resource resource) {
    this.next = next;
    // The application's provider starts no spans once its shutdown has begun.
    this.tracer =
        SdkTracerProvider.builder()
            .setResource(resource)
            .addSpanProcessor(next)
            .build()
            .get("io.meshspan.sdk");
    String id = resource.getAttribute(CodeResource.NODE_ID);
    this.nodeId = id != null ? id : resource.getAttribute(AttributeKey.stringKey("service.name"));
  }

  static SpanProcessor before(SpanProcessor next, Resource resource) {
    LifecycleSpans spans = new LifecycleSpans(next, resource);
    spans.record("mesh.node_start");
    return spans;
  }

  private void record(String name) {
    tracer
        .spanBuilder(name)
        .setNoParent()
        .setAttribute(CodeResource.NODE_ID, nodeId)
        .startSpan()
        .end();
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
      record("mesh.node_stop");
    }
    return next.shutdown();
  }
}
