package io.meshspan.backend.receive.zipkin;

import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class ZipkinJsonFuzzTest extends FuzzTarget {
  private static final String START = "[{\"traceId\":\"a\",\"id\":\"1\",";

  private final ZipkinJsonDecoder decoder = new ZipkinJsonDecoder(ReceiveLimits.standard());

  ZipkinJsonFuzzTest() {
    super(Mutator.Syntax.TEXT, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.parse(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return texts(
        START
            + "\"parentId\":\"2\",\"name\":\"n\",\"kind\":\"SERVER\",\"timestamp\":5,\"duration\":2,\"shared\":true}]",
        START
            + "\"tags\":{\"error\":\"e\",\"a\":1},\"annotations\":[{\"timestamp\":5,\"value\":\"v\"}]}]",
        START
            + "\"timestamp\":5,\"localEndpoint\":{\"serviceName\":\"s\",\"ipv4\":\"10.0.0.1\",\"port\":80}}]");
  }

  @Override
  protected String dictionary() {
    return """
        remoteEndpoint ipv6 ::1 debug CLIENT PRODUCER CONSUMER otel.status_code binaryAnnotations
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many spans",
        repeated("[", "{\"traceId\":\"a\",\"id\":\"@\",\"timestamp\":5},", 100, "]"),
        "many tags",
        repeated(START + "\"timestamp\":5,\"tags\":{", "\"k@\":\"v\",", 100, "}}]"),
        "many annotations",
        repeated(START + "\"annotations\":[", "{\"timestamp\":@,\"value\":\"v\"},", 100, "]}]"),
        "long string",
        repeated(START + "\"timestamp\":5,\"name\":\"", "é", 4_000, "\"}]"));
  }
}
