package io.meshspan.sdk.file;

import io.meshspan.sdk.redaction.Redaction;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.IdentityHashMap;

/** Redacts the resource of exported spans, which the configuration file may define. */
record ResourceRedaction(SpanExporter exporter, Redaction redaction) implements SpanExporter {
  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    IdentityHashMap<Resource, Resource> redacted = new IdentityHashMap<>(); // usually a single one
    return exporter.export(
        spans.stream()
            .<SpanData>map(
                span ->
                    new OfResource(
                        span, redacted.computeIfAbsent(span.getResource(), redaction::redacted)))
            .toList());
  }

  @Override
  public CompletableResultCode flush() {
    return exporter.flush();
  }

  @Override
  public CompletableResultCode shutdown() {
    return exporter.shutdown();
  }

  static final class OfResource extends DelegatingSpanData {
    private final Resource resource;

    OfResource(SpanData span, Resource resource) {
      super(span);
      this.resource = resource;
    }

    @Override
    public Resource getResource() {
      return resource;
    }
  }
}
