package io.meshspan.backend.api.jaeger;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.backend.receive.otlp.SeedRequests;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Is beside the encoder of Jaeger's JSON, which makes its seeds. */
final class JaegerJsonFuzzTest extends FuzzTarget {
  private final OtlpDecoder decoder = new OtlpDecoder(ReceiveLimits.standard());

  JaegerJsonFuzzTest() {
    super(Mutator.Syntax.TEXT, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.decodeJson(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return SeedRequests.small().stream().map(this::json).toList();
  }

  @Override
  protected String dictionary() {
    return """
        data process parentSpanID error span.kind otel.status_code event int64 float64 bool binary
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return SeedRequests.shapes(this::json);
  }

  private byte[] json(ExportTraceServiceRequest request) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
      ExportTraceServiceRequest.Builder withoutScope = request.toBuilder();
      withoutScope.getResourceSpansBuilder(0).getScopeSpansBuilder(0).clearScope();
      List<Span> spans = decoder.decode(withoutScope.build().toByteArray()).spans();
      JaegerTraceJson.write(new Trace(spans.get(0).traceId(), spans), json);
    } catch (IOException | RejectedMessageException e) {
      throw new IllegalStateException(e);
    }
    return out.toByteArray();
  }
}
