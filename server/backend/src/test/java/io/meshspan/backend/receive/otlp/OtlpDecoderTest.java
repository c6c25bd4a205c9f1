package io.meshspan.backend.receive.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.api.otlp.OtlpTraces;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.PlainTextCodec;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the decoder with protobuf's generated classes. */
@Tag("rounds")
final class OtlpDecoderTest {
  private static final int TRIES = Boolean.getBoolean("test.soak") ? 800 : 120;
  private static final int DEEP = 25;
  private static final int TOO_DEEP = 40;
  private static final ReceiveLimits LIMITS = ReceiveLimits.standard();

  private static final String MALFORMED = "malformed";
  private static final String INVALID_TEXT = "invalid UTF-8";

  private final OtlpDecoder ours = new OtlpDecoder(LIMITS);
  private final GeneratedDecoder theirs = new GeneratedDecoder(LIMITS);

  static List<Long> seeds() {
    return List.of(1L, 2L, Long.getLong("test.seed", 20_261_127L));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void validRequestsAreDecodedLikeByTheGeneratedClasses(long seed) {
    GeneratedRequests requests = new GeneratedRequests(new Random(seed), TOO_DEEP);
    int spans = 0;
    int rejected = 0;
    for (int i = 0; i < TRIES; i++) {
      byte[] request = requests.next();
      String expected = read(theirs::parse, request);
      for (int again = 0; again < 3; again++) { // the third time, repeated values are interned
        assertThat(read(ours::decode, request)).as(() -> hex(request)).isEqualTo(expected);
      }
      spans += expected.contains("traceId=") ? 1 : 0;
      rejected += expected.contains("{}") ? 0 : 1;
    }
    assertThat(spans).as("requests with spans").isGreaterThan(TRIES / 3);
    assertThat(rejected).as("requests with rejected spans").isGreaterThan(TRIES / 50);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void damagedRequestsAreDecodedOrRejectedLikeByTheGeneratedClasses(long seed) {
    // Values beyond the nesting limit are skipped, so damage in them is not detected.
    GeneratedRequests requests = new GeneratedRequests(new Random(seed), DEEP);
    Mutator mutator = new Mutator(seed, Mutator.Syntax.BINARY, List.of());
    int malformed = 0;
    for (int i = 0; i < TRIES; i++) {
      byte[] whole = requests.next();
      for (int j = 0; j < 4 && whole.length > 0; j++) {
        byte[] request = mutator.mutate(whole, whole);
        String expected = read(theirs::parse, request);
        String actual = read(ours::decode, request);
        // Protobuf's reader does not repair text.
        if (!expected.equals(INVALID_TEXT)) {
          assertThat(actual).as(() -> hex(request)).isEqualTo(expected);
        }
        malformed += expected.equals(MALFORMED) ? 1 : 0;
      }
    }
    assertThat(malformed).as("malformed requests").isBetween(TRIES / 4, 4 * TRIES - TRIES / 8);
  }

  @Test
  void aFieldThatContinuesInTheNextPartOfAResourceIsMalformed() {
    byte[] request = HexFormat.of().parseHex("0a09" + "0a0210ff" + "0a03011800");
    assertThat(read(theirs::parse, request)).isEqualTo(MALFORMED);
    assertThat(read(ours::decode, request)).isEqualTo(MALFORMED);
  }

  @Test
  void spansShareALongValueThatRepeats() throws RejectedMessageException {
    Attribute statement = Attribute.of("db.query.text", "select " + "price, ".repeat(100));
    var request = ExportTraceServiceRequest.newBuilder();
    var scope = request.addResourceSpansBuilder().addScopeSpansBuilder();
    for (int id = 1; id <= 3; id++) {
      scope.addSpans(
          OtlpTraces.span(
              Span.builder(new TraceId(1, 1), new SpanId(id), "SELECT")
                  .attributes(List.of(statement))
                  .build()));
    }

    List<String> texts =
        ours.decode(request.build().toByteArray()).spans().stream()
            .map(span -> span.attributes().get(0).value().text())
            .toList();

    assertThat(texts.get(2)).isEqualTo(statement.value().text()).isSameAs(texts.get(1));
  }

  private static String read(PlainTextCodec.Decoder parser, byte[] request) {
    try {
      DecodedBatch batch = parser.decode(request);
      return new ArrayList<>(batch.spans()) + " " + batch.rejected();
    } catch (RejectedMessageException e) {
      return e.getMessage().contains(INVALID_TEXT) ? INVALID_TEXT : MALFORMED;
    }
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
