package io.meshspan.backend.receive.jaeger;

import static org.assertj.core.api.Assertions.assertThat;

import io.jaegertracing.thriftjava.Span;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class JaegerThriftFuzzTest extends FuzzTarget {
  private final JaegerThriftDecoder decoder = new JaegerThriftDecoder(ReceiveLimits.standard());

  JaegerThriftFuzzTest() {
    super(Mutator.Syntax.BINARY, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    boolean isDatagram = input.length > 0 && input[0] < 0;
    return !(isDatagram ? decoder.emitBatch(input, input.length) : decoder.batch(input))
        .spans()
        .isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    Span span = JaegerBatch.span();
    return List.of(
        JaegerBatch.binary(span),
        JaegerBatch.compact(span),
        JaegerBatch.binaryCall(span.setTags(List.of())));
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many spans",
        scale ->
            JaegerBatch.binary(
                Collections.nCopies(100 * scale, JaegerBatch.span()).toArray(Span[]::new)),
        "many tags",
        scale ->
            JaegerBatch.binary(
                JaegerBatch.span()
                    .setTags(Collections.nCopies(100 * scale, JaegerBatch.text("span.kind", "v")))),
        "long string",
        scale -> JaegerBatch.binary(JaegerBatch.span().setOperationName("é".repeat(4_000 * scale))),
        "repeated service name",
        scale -> withServiceNames(500 * scale));
  }

  /** A batch whose process has the field of its name this often before the real one. */
  private static byte[] withServiceNames(int count) {
    return Mutator.replace(
        JaegerBatch.binary(JaegerBatch.span()), 3, 3, utf8("\13\0\1\0\0\0\1x".repeat(count)));
  }

  @Test
  void aRepeatedServiceNameReplacesTheOneBefore() throws Exception {
    assertThat(decoder.batch(withServiceNames(3)).spans())
        .isEqualTo(decoder.batch(withServiceNames(0)).spans());
  }
}
