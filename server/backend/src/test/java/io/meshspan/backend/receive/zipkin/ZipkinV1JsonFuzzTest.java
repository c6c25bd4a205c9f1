package io.meshspan.backend.receive.zipkin;

import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class ZipkinV1JsonFuzzTest extends FuzzTarget {
  private static final String START = "[{\"traceId\":\"a\",\"id\":\"1\",";

  private final ZipkinJsonDecoder decoder = new ZipkinJsonDecoder(ReceiveLimits.standard());

  ZipkinV1JsonFuzzTest() {
    super(Mutator.Syntax.TEXT, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.parseV1(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    String host = "\"endpoint\":{\"serviceName\":\"a\"}";
    return texts(
        START
            + "\"annotations\":[{\"timestamp\":5,\"value\":\"cs\","
            + host
            + "},{\"timestamp\":7,\"value\":\"sr\","
            + host
            + "}]}]",
        START
            + "\"timestamp\":5,\"duration\":2,\"binaryAnnotations\":[{\"key\":\"sa\",\"value\":true,"
            + host
            + "}]}]");
  }

  @Override
  protected String dictionary() {
    return """
        cr ss ms mr ws wr ca ma lc error type I64 BYTES name parentId ipv4 ipv6 port
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many annotations",
        repeated(START + "\"annotations\":[", "{\"timestamp\":@,\"value\":\"v\"},", 100, "]}]"),
        "many tags",
        repeated(
            START + "\"timestamp\":5,\"binaryAnnotations\":[",
            "{\"key\":\"k@\",\"value\":1},",
            100,
            "]}]"));
  }
}
