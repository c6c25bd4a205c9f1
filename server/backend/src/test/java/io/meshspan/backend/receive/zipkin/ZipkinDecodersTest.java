package io.meshspan.backend.receive.zipkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Span;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected values follow Zipkin's OpenAPI documents and {@code zipkinCore.thrift}. */
final class ZipkinDecodersTest {
  private static final ReceiveLimits LIMITS = BackendConfig.onFreePorts().receiveLimits();
  private static final ZipkinJsonDecoder JSON = new ZipkinJsonDecoder(LIMITS);
  private static final ZipkinThriftDecoder THRIFT = new ZipkinThriftDecoder(LIMITS);

  // In hex: a field is its type, its id and its value; 00 ends a struct.
  private static final String IDS =
      "0a0001 000000000000000a 0a0004 0000000000000001 0a000a 0000000000000005";
  private static final String HOST = "080001 0a000001 060002 ffff 0b0003 00000001 41 00";

  @Test
  void tagsAreTheTextThatWasWrittenAndNullsAreLeftOut() throws Exception {
    Span span =
        v2("'timestamp':5,'name':null,'tags':{'a':200,'b':1.50,'c':true,'d':[1],'error':null}");
    assertThat(span.attributes())
        .extracting(tag -> tag.value().text())
        .containsExactly("200", "1.50", "true", "[1]");
    assertThat(span.name()).isEmpty();
    assertThat(span.failed()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'timestamp':'5','duration':200.0",
        "'timestamp':5.0,'duration':'2e2','tags':[]",
        "'timestamp':5,'duration':200,'parentId':'01'",
        "'annotations':[{'timestamp':205},null,{'timestamp':5}]",
        "'duration':200,'annotations':[{'timestamp':5},{'timestamp':9}]"
      })
  void theseAreTheSameRootSpan(String fields) throws Exception {
    Span span = v2(fields);
    assertThat(span.startEpochNanos()).isEqualTo(5_000);
    assertThat(span.durationNanos()).isEqualTo(200_000);
    assertThat(span.parent()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'duration':'long'", "'tags':7", "'localEndpoint':{'port':'http'}"})
  void anInvalidFieldRejectsOnlyItsSpan(String field) throws Exception {
    DecodedBatch batch = JSON.parse(json("'timestamp':5},\n{" + field));
    assertThat(batch.spans()).hasSize(1);
    assertThat(batch.reasons()).contains("1: a field is invalid (line 2, column 1: span.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cs 10 A, sr 12 B, ss 17 B, cr 20 A | CLIENT A 10+10 [], SERVER B 12+5 []",
        "cs 10 A, sr 12 A, ss 17 A, cr 20 A | CLIENT A 10+10 [], SERVER A 12+5 []",
        "retry 13 B, sr 12 B, cs 10 A, ws 11 A | CLIENT A 10+0 [ws], SERVER B 12+0 [retry]",
        "ms 10 A, ws 11 A, wr 15 B, mr 17 B | PRODUCER A 10+1 [], CONSUMER B 15+2 []",
        "mr 17 B | CONSUMER B 17+0 []",
        "cr 20 A | CLIENT A 20+0 [cr]",
        "x 10 A, y 14 A | UNSPECIFIED A 10+4 [x, y]"
      })
  void coreAnnotationsGiveSidesKindsAndTimes(String annotations, String sides) throws Exception {
    String list =
        annotations.replaceAll(
            "(\\w+) (\\d+) (\\w)", "{'value':'$1','timestamp':$2,'endpoint':{'serviceName':'$3'}}");
    assertThat(
            JSON.parseV1(json("'annotations':[" + list + "]")).spans().stream()
                .map(ZipkinDecodersTest::describe)
                .toList())
        .hasToString("[" + sides + "]");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 01, true",
    "1, ff, /w==",
    "2, fffe, -2",
    "3, 000000c8, 200",
    "4, 0000000100000000, 4294967296",
    "5, 3ff8000000000000, 1.5",
    "6, c3a9, é"
  })
  void thriftMeansTheSameAsJson(int type, String value, String text) throws Exception {
    String sent =
        "0f0006 0c00000001 0a0001 0000000000000005 0b0002 00000002 6373 0c0003" + HOST + "00";
    String tag =
        "0b0001 00000001 6b 0b0002 %08x %s 080003 %08x 00"
            .formatted(value.length() / 2, value, type);
    String address = "0b0001 00000002 7361 0b0002 00000001 01 080003 00000000 0c0004" + HOST + "00";
    List<Span> spans =
        thrift("0c00000001" + IDS + sent + "0f0008 0c00000002" + tag + address + "00").spans();
    String host = "'endpoint':{'serviceName':'A','ipv4':'10.0.0.1','port':65535}";
    String fields =
        "'annotations':[{'timestamp':5,'value':'cs',%s}],".formatted(host)
            + "'binaryAnnotations':[{'key':'k','value':'%s'},{'key':'sa','value':true,%s}]"
                .formatted(text, host);
    assertThat(spans).isEqualTo(JSON.parseV1(json(fields)).spans());
    assertThat(spans.get(0).attributes())
        .contains(Attribute.of("k", text), Attribute.of("peer.service", "A"));
  }

  @Test
  void thriftIsBoundedInDepthAndCounts() throws Exception {
    for (String body :
        List.of(
            "0c7fffffff",
            "0c00000001" + IDS,
            "0c00000001 0b0003 7fffffff",
            "0c00000001" + "0c0063".repeat(20) + "00".repeat(21))) {
      assertThatThrownBy(() -> thrift(body)).hasMessageContaining("cut off or invalid after byte");
    }
    DecodedBatch batch =
        thrift("0c00000002" + IDS + "0f0006 0c00020000" + "00".repeat(0x20001) + IDS + "00");
    assertThat(batch.rejected()).isEqualTo(Map.of(RejectReason.TOO_LARGE, 1L));
    assertThat(batch.spans()).hasSize(1);
  }

  private static String describe(Span span) {
    return "%s %s %s+%s %s"
        .formatted(
            span.kind(),
            span.service(),
            span.startEpochNanos() / 1_000,
            span.durationNanos() / 1_000,
            span.events().stream().map(Event::name).toList());
  }

  private static DecodedBatch thrift(String hex) throws RejectedMessageException {
    return THRIFT.parse(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  private static Span v2(String fields) throws RejectedMessageException {
    return JSON.parse(json(fields)).spans().get(0);
  }

  /** A list of one span, after a byte order mark. */
  private static byte[] json(String fields) {
    return ("\ufeff[{'traceId':'a','id':'1'," + fields + "}]")
        .replace('\'', '"')
        .getBytes(StandardCharsets.UTF_8);
  }
}
