package io.meshspan.backend.receive.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.Client;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OTLP/JSON by protobuf's JSON mapping. Single quotes stand for double quotes. */
final class OtlpJsonTest {
  private static final OtlpDecoder DECODER = new OtlpDecoder(ReceiveLimits.standard());

  static DecodedBatch decode(String json) throws RejectedMessageException {
    return DECODER.decodeJson(json.replace('\'', '"').getBytes(UTF_8));
  }

  private static String span(String fields) {
    return "{'traceId':'fbfffbfffbfffbfffbfffbfffbfffbff','spanId':'0101010101010101',"
        + "'startTimeUnixNano':'1',"
        + fields
        + "}";
  }

  private static String message(String spans) {
    return "{'resourceSpans':[{'scopeSpans':[{'spans':[" + spans + "]}]}]}";
  }

  private static String withValue(String value) {
    return span("'attributes':[{'key':'k','value':" + value + "}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      {'intValue':'5.0'}                    | LongValue[value=5]                   | true
      {'intValue':'-1.5e3'}                 | LongValue[value=-1500]               | true
      {'intValue':9223372036854775807.0}    | LongValue[value=9223372036854775807] | true
      {'int_value':0e999999999}             | LongValue[value=0]                   | true
      {'doubleValue':-0.0}                  | DoubleValue[value=-0.0]              | true
      {'doubleValue':NaN}                   | DoubleValue[value=NaN]               | true
      {'boolValue':'true'}                  | BoolValue[value=true]                | true
      {'stringValue':1.10}                  | StringValue[value=1.10]              | true
      {'stringValue':null}                  | EmptyValue[]                         | true
      {'other':1,'bytesValue':'-_8'}        | BytesValue[base64=+/8=]              | true
      {'bytesValue':'+/8='}                 | BytesValue[base64=+/8=]              | true
      {'intValue':'5.5'}                    | StringValue[value=5.5]               | false
      {'intValue':1e999999999}              | StringValue[value=1e999999999]       | false
      {'intValue':'1e-999999999'}           | StringValue[value=1e-999999999]      | false
      {'doubleValue':'1d'}                  | StringValue[value=1d]                | false
      {'arrayValue':[1]}                    | StringValue[value=[1]]               | false
      'plain'                               | StringValue[value=plain]             | false
      """)
  void valuesAreConvertedOrKeptAsTextWithAWarning(String json, String value, boolean isValid)
      throws Exception {
    DecodedBatch batch = decode(message(withValue(json)));
    assertThat(batch.spans().get(0).attributes().get(0).value()).hasToString(value);
    assertThat(batch.isFullSuccess()).isEqualTo(isValid);
  }

  @Test
  void integersOfEveryFieldKeepAllDigits() throws Exception {
    String fields = "'endTimeUnixNano':1.700000000000000123e18,'kind':'2.0','flags':'1e0'";
    Span span = decode(message(span(fields))).spans().get(0);
    assertThat(span.endEpochNanos()).isEqualTo(1_700_000_000_000_000_123L);
    assertThat(span.kind()).isEqualTo(SpanKind.SERVER);
    assertThat(span.flags()).isEqualTo(1);
  }

  @Test
  void protobufNamesOlderNamesAndBase64IdsAreRead() throws Exception {
    String old =
        """
        {'resource_spans':[{'instrumentation_library_spans':[{'instrumentation_library':{'name':'s'},
        'spans':[{'trace_id':'-__7__v_-__7__v_-__7_w','span_id':'AQEBAQEBAQE=','start_time_unix_nano':1,
        'events':[{'time_unix_nano':2}]}]}]}]}
        """;
    String current =
        "{'scope':{'name':'s'},'spans':[" + span("'events':[{'timeUnixNano':2}]") + "]}";
    assertThat(decode(old).spans()).hasSize(1).isEqualTo(decode(current).spans());
  }

  @Test
  void anInvalidSpanIsRejectedAloneWithItsLine() throws Exception {
    String good = span("'name':'good'");
    for (String bad :
        List.of(
            "7",
            span("'parentSpanId':'xyz'"),
            span("'endTimeUnixNano':1e999999999"),
            span("'events':{}"),
            withValue("{'arrayValue':{'values':[".repeat(300) + "]}}".repeat(300)),
            span("'other':[" + "0,".repeat(500_000) + "0]"))) {
      DecodedBatch batch = decode(message(good + ",\n" + bad + ",\n" + good));
      assertThat(batch.spans()).hasSize(2);
      assertThat(batch.reasons()).startsWith("spans refused: 1: ").contains("(line 2, column 1: ");
    }
  }

  @Test
  void mapsNestAsDeepAsInProtobuf() throws Exception {
    String value =
        "{'kvlistValue':{'values':[{'key':'k','value':".repeat(31) + "{}" + "}]}}".repeat(31);
    assertThat(decode(message(withValue(value))).spans()).hasSize(1);
  }

  @Test
  void anInvalidAttributeOfAResourceCostsNoSpan() throws Exception {
    String resource = "'resource':{'attributes':[7,{'key':'k','value':{'intValue':'n/a'}}]},";
    DecodedBatch batch =
        decode(message(span("'name':'a'")).replace("'scopeS", resource + "'scopeS"));
    assertThat(batch.spans().get(0).resource().text("k")).contains("n/a");
    assertThat(batch.reasons()).contains("was left out", "was kept as text");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      {'ResourceSpans':[]}                             | found 'ResourceSpans', expected 'resourceSpans'
      {'resourceSpans':[{'resource':{},'scopes':[]}]}  | found 'scopes', expected 'scopeSpans'
      {'resourceSpans':[{'resource':{}}]}              | found 'resource', expected 'scopeSpans'
      {'resourceSpans':[{'scopeSpans':[{'span':[]}]}]} | found 'span', expected 'spans'
      {'resourceMetrics':[]}                           | found 'resourceMetrics', expected 'resourceSpans'
      """)
  void aMessageWithoutAListOfSpansGetsAWarning(String json, String warning) throws Exception {
    DecodedBatch batch = decode(json);
    assertThat(batch.rejectedSpans()).isZero();
    assertThat(batch.reasons()).contains(warning.replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{'resourceSpans':[]}", "{'resourceSpans':null,'data':1,'x':{}}"})
  void anEmptyMessageIsNoMistake(String json) throws Exception {
    assertThat(decode(json).isFullSuccess()).isTrue();
  }

  @Test
  void exceededLimitsAndUndeclaredGzipAreNamed() {
    assertThatThrownBy(() -> decode("[".repeat(1_001))).hasMessageContaining("1000 levels");
    assertThatThrownBy(() -> decode(message("1".repeat(1_001))))
        .hasMessageContaining("a number exceeds 1000 characters");
    assertThatThrownBy(() -> DECODER.decodeJson(Client.gzip(new byte[1])))
        .hasMessageContaining("gzip-compressed");
  }
}
