package io.meshspan.backend.receive.otlp;

import com.google.protobuf.InvalidProtocolBufferException;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;

/** Decodes OTLP with protobuf's generated classes, as the reference for the decoder. */
final class GeneratedDecoder {
  private final SpanDecoder decoder;

  GeneratedDecoder(ReceiveLimits limits) {
    this.decoder = new SpanDecoder(limits.spanBytes());
  }

  DecodedBatch parse(byte[] message) throws RejectedMessageException {
    try {
      return of(ExportTraceServiceRequest.parseFrom(message));
    } catch (InvalidProtocolBufferException e) {
      throw RejectedMessageException.malformed(e.getMessage());
    }
  }

  private DecodedBatch of(ExportTraceServiceRequest request) {
    DecodedBatch batch = new DecodedBatch(ReceiveLimits.standard());
    for (ResourceSpans ofResource : request.getResourceSpansList()) {
      for (ScopeSpans ofScope : ofResource.getScopeSpansList()) {
        decode(ofResource, ofScope, batch);
      }
    }
    return batch;
  }

  private void decode(ResourceSpans ofResource, ScopeSpans ofScope, DecodedBatch batch) {
    try {
      Resource resource =
          new Resource(ValueDecoder.attributes(ofResource.getResource().getAttributesList()));
      Scope scope = scope(ofScope.getScope());
      for (Span each : ofScope.getSpansList()) {
        try {
          batch.add(decoder.decode(each, scope, resource));
        } catch (RejectedSpanException e) {
          batch.reject(e.reason(), 1);
        }
      }
    } catch (RejectedSpanException e) {
      batch.reject(e.reason(), ofScope.getSpansCount());
    }
  }

  private static Scope scope(InstrumentationScope from) throws RejectedSpanException {
    return new Scope(
        from.getName(), from.getVersion(), ValueDecoder.attributes(from.getAttributesList()));
  }
}
