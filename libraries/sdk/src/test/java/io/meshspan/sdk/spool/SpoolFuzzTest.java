package io.meshspan.sdk.spool;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.sdk.otlp.MalformedOtlpException;
import io.meshspan.sdk.otlp.OtlpReader;
import io.meshspan.sdk.otlp.OtlpWriter;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.testing.trace.TestSpanData;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bodies of the spool's frames with their spans, as they are read after their checksum matched.
 */
final class SpoolFuzzTest extends FuzzTarget {
  private static final SpanContext CONTEXT =
      SpanContext.create(
          "1".repeat(32),
          "1".repeat(16),
          TraceFlags.getSampled(),
          TraceState.builder().put("a", "b").build());

  SpoolFuzzTest() {
    super(Mutator.Syntax.PROTOBUF, MalformedOtlpException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception { // A frame is never empty.
    Optional<SpoolFrame> frame = input.length == 0 ? Optional.empty() : SpoolFrame.of(input);
    if (frame.isEmpty()) {
      return false;
    }
    if (frame.get().spansByType().values().stream().anyMatch(spans -> spans < 0)) {
      throw new AssertionError("a negative count");
    }
    return !OtlpReader.spans(frame.get().payload()).isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    Attributes scalars =
        Attributes.builder().put("s", "é").put("l", 1).put("d", 0.5).put("b", true).build();
    Attributes nested =
        Attributes.builder()
            .put("a", 1L, 7L)
            .put(AttributeKey.valueKey("m"), Value.of(Map.of("k", Value.of(new byte[1]))))
            .build();
    return List.of(
        body(1, with(scalars)),
        body(1, with(nested)),
        body(
            1,
            span()
                .setParentSpanContext(CONTEXT)
                .setEvents(List.of(EventData.create(1, "e", Attributes.empty())))
                .setTotalRecordedEvents(3)
                .setLinks(List.of(LinkData.create(CONTEXT)))
                .setTotalRecordedLinks(1)));
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many spans",
        scale -> body(100 * scale, span()),
        "long string",
        scale -> body(1, span().setName("é".repeat(4_000 * scale))),
        "many attributes",
        scale -> {
          AttributesBuilder all = Attributes.builder();
          IntStream.range(0, 30 * scale).forEach(i -> all.put("k" + i, i));
          return body(1, with(all.build()));
        });
  }

  private static TestSpanData.Builder span() {
    return TestSpanData.builder()
        .setName("n")
        .setKind(SpanKind.CLIENT)
        .setSpanContext(CONTEXT)
        .setStatus(StatusData.error())
        .setStartEpochNanos(1)
        .setEndEpochNanos(3)
        .setHasEnded(true)
        .setResource(Resource.builder().put("r", "v").build());
  }

  private static TestSpanData.Builder with(Attributes attributes) {
    return span().setAttributes(attributes).setTotalAttributeCount(attributes.size());
  }

  private static byte[] body(int count, TestSpanData.Builder span) {
    return new SpoolFrame(
            Map.of("n", count), OtlpWriter.request(Collections.nCopies(count, span.build())))
        .toBody();
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, Integer.MAX_VALUE})
  void aFrameWhoseCountsAreNegativeOrOverflowIsDamaged(int count) {
    assertThat(SpoolFrame.of(new SpoolFrame(Map.of("a", 1, "b", count), new byte[1]).toBody()))
        .isEmpty();
  }
}
