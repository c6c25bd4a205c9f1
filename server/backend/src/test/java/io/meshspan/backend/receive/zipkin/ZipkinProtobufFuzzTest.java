package io.meshspan.backend.receive.zipkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.backend.receive.ZipkinCall;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class ZipkinProtobufFuzzTest extends FuzzTarget {
  private final ZipkinProtobufDecoder decoder = new ZipkinProtobufDecoder(ReceiveLimits.standard());

  ZipkinProtobufFuzzTest() {
    super(Mutator.Syntax.PROTOBUF, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.parse(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return List.of(ZipkinCall.inProtobuf());
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many spans",
        scale -> utf8(new String(span(new byte[0]), UTF_8).repeat(100 * scale)),
        "many tags",
        scale -> span(repeated("", "\132\13\12\6@\22\1v", 100, "").apply(scale)),
        "long string",
        scale -> span(Mutator.field(5, utf8("é".repeat(4_000 * scale)))));
  }

  /** A span with a trace id, an id, a timestamp and these fields. */
  private static byte[] span(byte[] fields) {
    return Mutator.field(
        1, Mutator.replace(fields, 0, 0, utf8("\12\10trace id\32\10span  id\61\5\0\0\0\0\0\0\0")));
  }
}
