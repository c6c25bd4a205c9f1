package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import io.meshspan.backend.receive.ingest.Compression;
import io.meshspan.backend.receive.ingest.MessageBudget;
import io.meshspan.backend.receive.ingest.PlainTextCodec;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.jaeger.JaegerBatch;
import io.meshspan.backend.receive.jaeger.JaegerThriftDecoder;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.backend.receive.zipkin.ZipkinJsonDecoder;
import io.meshspan.backend.receive.zipkin.ZipkinProtobufDecoder;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Damaged messages and noise are decoded or rejected, with little time and memory. */
final class DamagedMessagesTest {
  private static final int TRIES = 2_000;
  private static final long MAX_BYTES = 4 << 20;
  private static final long MAX_NANOS = 1_000_000_000;
  private static final ReceiveLimits LIMITS = ReceiveLimits.standard();
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** A decoder with a valid message. */
  private record Case(String name, ByteString whole, PlainTextCodec.Decoder parser, long seed) {
    Case(String name, byte[] valid, PlainTextCodec.Decoder parser, long seed) {
      this(name, ByteString.copyFrom(valid), parser, seed);
    }

    @Override
    public String toString() {
      return name + ", seed " + seed;
    }
  }

  static Stream<Case> cases() {
    byte[] otlp = SentSpans.of("node-1", SentSpans.full(), SentSpans.span(8, "b")).toByteArray();
    byte[] otlpJson = HostileMessagesTest.JSON.getBytes(StandardCharsets.UTF_8);
    byte[] zipkinJson = ZipkinTest.CALL.getBytes(StandardCharsets.UTF_8);
    JaegerThriftDecoder thrift = new JaegerThriftDecoder(LIMITS);
    OtlpDecoder spans = new OtlpDecoder(LIMITS);
    return Stream.of(1L, 2L, Long.getLong("test.seed", 20_261_127L))
        .flatMap(
            seed ->
                Stream.of(
                    new Case("OTLP in protobuf", otlp, spans::decode, seed),
                    new Case("OTLP in JSON", otlpJson, spans::decodeJson, seed),
                    new Case(
                        "Zipkin in JSON", zipkinJson, new ZipkinJsonDecoder(LIMITS)::parse, seed),
                    new Case(
                        "Zipkin in protobuf",
                        ZipkinCall.inProtobuf(),
                        new ZipkinProtobufDecoder(LIMITS)::parse,
                        seed),
                    new Case(
                        "Jaeger in binary Thrift",
                        JaegerBatch.binary(JaegerBatch.span(), JaegerBatch.span()),
                        thrift::batch,
                        seed),
                    new Case(
                        "Jaeger in compact Thrift",
                        JaegerBatch.compact(JaegerBatch.span(), JaegerBatch.span()),
                        body -> thrift.emitBatch(body, body.length),
                        seed),
                    new Case(
                        "Jaeger in a datagram of binary Thrift",
                        JaegerBatch.binaryCall(JaegerBatch.span()),
                        body -> thrift.emitBatch(body, body.length),
                        seed),
                    new Case(
                        "OTLP in protobuf in gzip",
                        Client.gzip(otlp),
                        body ->
                            spans.decode(
                                Compression.decompress(
                                    "gzip", body, new MessageBudget(LIMITS).open())),
                        seed)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void damagedMessagesAndNoiseAreDecodedOrRejected(Case each) {
    Damage damage = new Damage(each.seed());
    byte[] valid = each.whole().toByteArray();
    assertThat(isDecoded(each.parser(), valid)).as("the valid message").isTrue();
    int decoded = 0;
    for (int i = 0; i < TRIES; i++) {
      decoded += isDecoded(each.parser(), damage.to(valid)) ? 1 : 0;
      isDecoded(each.parser(), damage.noise());
    }
    assertThat(decoded).as("of %s damaged messages", TRIES).isBetween(1, TRIES - 1);
  }

  private static boolean isDecoded(PlainTextCodec.Decoder parser, byte[] body) {
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    long nanos = THREADS.getCurrentThreadCpuTime();
    boolean isDecoded = true;
    try {
      parser.decode(body);
    } catch (RejectedMessageException e) {
      isDecoded = false;
    } catch (RuntimeException | StackOverflowError e) {
      throw new AssertionError(HexFormat.of().formatHex(body), e);
    }
    assertThat(THREADS.getCurrentThreadAllocatedBytes() - bytes)
        .as(() -> "bytes of memory for " + HexFormat.of().formatHex(body))
        .isLessThan(MAX_BYTES);
    assertThat(THREADS.getCurrentThreadCpuTime() - nanos)
        .as(() -> "nanoseconds of processor time for " + HexFormat.of().formatHex(body))
        .isLessThan(MAX_NANOS);
    return isDecoded;
  }
}
