package io.meshspan.backend.receive.otlp;

import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class OtlpProtobufFuzzTest extends FuzzTarget {
  private final OtlpDecoder decoder = new OtlpDecoder(ReceiveLimits.standard());

  OtlpProtobufFuzzTest() {
    super(Mutator.Syntax.PROTOBUF, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.decode(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return SeedRequests.small().stream().map(ExportTraceServiceRequest::toByteArray).toList();
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return SeedRequests.shapes(ExportTraceServiceRequest::toByteArray);
  }
}
