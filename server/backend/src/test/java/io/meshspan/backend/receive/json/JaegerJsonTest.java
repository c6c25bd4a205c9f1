package io.meshspan.backend.receive.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jaeger's JSON by Jaeger's rules. Single quotes stand for double quotes. */
final class JaegerJsonTest {
  private static DecodedBatch decode(String fields) throws Exception {
    return OtlpJsonTest.decode(
        "{'data':[{'spans':[\n{'traceID':'a','spanID':'1','startTime':5,'processID':'p1',"
            + fields
            + "}],'processes':{'p1':{'serviceName':'cart'}}}]}");
  }

  private static Span span(String fields) throws Exception {
    return decode(fields).spans().get(0);
  }

  private static Span tagged(String key, String value) throws Exception {
    return span("'tags':[{'key':'" + key + "','value':" + value + "}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      'true','type':'bool'    | BoolValue[value=true]
      200.0,'type':'int64'    | LongValue[value=200]
      '2e2','type':'int64'    | LongValue[value=200]
      'n/a','type':'int64'    | StringValue[value=n/a]
      null,'type':'string'    | EmptyValue[]
      200,'type':'string'     | StringValue[value=200]
      '+Inf','type':'float64' | DoubleValue[value=Infinity]
      'AQI=','type':'binary'  | BytesValue[base64=AQI=]
      7                       | LongValue[value=7]
      """)
  void tagsHaveTheirDeclaredType(String json, String value) throws Exception {
    assertThat(tagged("k", json).attributes().get(0).value()).hasToString(value);
  }

  @Test
  void theErrorTagIsTheStatus() throws Exception {
    assertThat(tagged("error", "'refused'").status())
        .isEqualTo(new Status(Status.Code.ERROR, "refused"));
    assertThat(tagged("error", "'True'").status()).isEqualTo(new Status(Status.Code.ERROR, ""));
    assertThat(tagged("error", "'False'").failed()).isFalse();
    assertThat(tagged("error", "null").failed()).isFalse();
  }

  @Test
  void unknownKindsAndStatusCodesStayTags() throws Exception {
    assertThat(tagged("span.kind", "'SERVER'").kind()).isEqualTo(SpanKind.SERVER);
    assertThat(tagged("span.kind", "'job'").attributes())
        .containsExactly(Attribute.of("span.kind", "job"));
    assertThat(tagged("otel.status_code", "'late'").attributes()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      FOLLOWS_FROM a 2, FOLLOWS_FROM a 3           | 2 | 2
      FOLLOWS_FROM a 2, CHILD_OF a 3, CHILD_OF a 4 | 3 | 2
      CHILD_OF b 2, FOLLOWS_FROM 000A 3            | 3 | 2
      CHILD_OF a 1, CHILD_OF a 2                   | 2 | 0
      FOLLOWS_FROM a 1, CHILD_OF b 2               | 0 | 1
      """)
  void theParentIsTheFirstChildOfElseFollowsFromWithinTheTrace(
      String references, String parent, int links) throws Exception {
    String json =
        references.replaceAll(
            "(\\w+) (\\w+) (\\w+)", "{'refType':'$1','traceID':'$2','spanID':'$3'}");
    Span span = span("'references':[" + json + "]");
    assertThat(span.parent()).isEqualTo(SpanId.ofHex(parent));
    assertThat(span.links()).hasSize(links);
  }

  @Test
  void timesMayBeTextOrHaveAPoint() throws Exception {
    Span span =
        span("'startTime':1.700000000000001e15,'duration':'2.5','logs':[{'timestamp':'7'}]");
    assertThat(span.startEpochNanos()).isEqualTo(1_700_000_000_000_001_000L);
    assertThat(span.durationNanos()).isEqualTo(2_000);
    assertThat(span.events().get(0).epochNanos()).isEqualTo(7_000);
  }

  @Test
  void nullIsNeverAText() throws Exception {
    assertThat(
            span("'operationName':null,'process':{'serviceName':null},'tags':[{'key':null}]")
                .toString())
        .doesNotContain("null");
  }

  @Test
  void aSpanHasItsOwnProcessOrThatOfItsId() throws Exception {
    assertThat(span("'process':null").service()).isEqualTo("cart");
    assertThat(span("'process':{'serviceName':'own'}").service()).isEqualTo("own");
    assertThat(decode("'processID':'p2'").reasons()).contains("a processID is not in");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'parentSpanID':'none'", "'references':[{'refType':'CHILD_OF','spanID':'none'}]"})
  void anInvalidParentIsNamed(String fields) throws Exception {
    assertThat(decode(fields).reasons()).contains("parent span id is not 8 bytes");
  }

  @Test
  void rejectionsNameTheSpansLineAndJaegersFields() throws Exception {
    assertThat(decode("'startTime':null").reasons())
        .contains("line 2, column 1: set startTime to microseconds");
    assertThat(decode("'duration':'n/a'").reasons()).contains("span.duration is not a number");
  }
}
