package io.meshspan.backend.receive.otlp;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Message;
import io.meshspan.backend.api.otlp.ProtobufJson;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class OtlpJsonFuzzTest extends FuzzTarget {
  private final OtlpDecoder decoder = new OtlpDecoder(ReceiveLimits.standard());

  OtlpJsonFuzzTest() {
    super(Mutator.Syntax.TEXT, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.decodeJson(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    List<byte[]> seeds =
        new ArrayList<>(List.of(json(SeedRequests.small().get(0), ProtobufJson.Flavour.PROTOBUF)));
    for (ExportTraceServiceRequest request : SeedRequests.small()) {
      // Without the envelope, more mutations are within the span.
      seeds.add(
          json(
              request.getResourceSpans(0).getScopeSpans(0).toBuilder().clearScope().build(),
              ProtobufJson.Flavour.OTLP));
    }
    return seeds;
  }

  @Override
  protected String dictionary() {
    return """
        batches data result trace resource_spans instrumentationLibrarySpans resourceMetrics
        schemaUrl trace_id id droppedEventsCount SPAN_KIND_SERVER Infinity
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return SeedRequests.shapes(request -> json(request, ProtobufJson.Flavour.OTLP));
  }

  private static byte[] json(Message message, ProtobufJson.Flavour flavour) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
      new ProtobufJson(json, flavour, field -> false).write(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }
}
