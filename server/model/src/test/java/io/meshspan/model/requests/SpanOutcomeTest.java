package io.meshspan.model.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpanOutcomeTest {
  /** A value in quotes is a string; other digits are a number. */
  static List<Attribute> attributes(String pairs) {
    return Stream.of(pairs.split(" ", -1))
        .map(pair -> pair.split("=", 2))
        .map(
            it ->
                it[1].matches("-?\\d+")
                    ? Attribute.of(it[0], Long.parseLong(it[1]))
                    : Attribute.of(it[0], it[1].replace("\"", "")))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          UNSET, other=500,                                SUCCESS
          ERROR, other=500,                                FAILURE
          UNSET, http.response.status_code=302,            SUCCESS
          ERROR, http.response.status_code=200,            FAILURE
          ERROR, http.response.status_code=404,            CLIENT_ERROR
          UNSET, http.status_code="429",                   CLIENT_ERROR
          UNSET, http.status_code=503,                     FAILURE
          ERROR, http.status_code="0",                     FAILURE
          # Micrometer
          UNSET, status="500",                             FAILURE
          UNSET, status=shipped,                           SUCCESS
          ERROR, status=CLIENT_ERROR,                      FAILURE
          UNSET, grpc.status_code=OK,                      SUCCESS
          UNSET, grpc.status_code=INTERNAL,                FAILURE
          # ASP.NET Core
          UNSET, http.response.status_code=200 grpc.status_code="13", FAILURE
          UNSET, http.response.status_code=200 grpc.status_code="0",  SUCCESS
          # gRPC
          ERROR, rpc.grpc.status_code=0,                   FAILURE
          ERROR, rpc.grpc.status_code=5,                   CLIENT_ERROR
          UNSET, rpc.grpc.status_code=99,                  FAILURE
          ERROR, rpc.status_code=NOT_FOUND,                CLIENT_ERROR
          UNSET, rpc.status_code=UNAVAILABLE,              FAILURE
          ERROR, rpc.status_code=UNIMPLEMENTED http.status_code=404,  FAILURE
          # Go
          ERROR, rpc.response.status_code=Internal,        FAILURE
          ERROR, rpc.response.status_code=InvalidArgument, CLIENT_ERROR
          ERROR, rpc.response.status_code=Canceled,        CLIENT_ERROR
          # Connect
          ERROR, rpc.status_code=internal,                 FAILURE
          ERROR, rpc.connect_rpc.error_code=not_found,     CLIENT_ERROR
          # Dubbo
          ERROR, rpc.status_code=SERVICE_ERROR,            FAILURE
          ERROR, rpc.status_code=BAD_REQUEST,              CLIENT_ERROR
          # JSON-RPC
          UNSET, rpc.status_code="-32603",                 FAILURE
          ERROR, rpc.jsonrpc.error_code=-32602,            CLIENT_ERROR
          ERROR, rpc.status_code="-32000",                 FAILURE
          UNSET, rpc.status_code="-32000",                 SUCCESS
          """)
  void theWorstCodeDecidesAndOtherwiseTheStatus(
      Status.Code status, String pairs, SpanOutcome expected) {
    Span span =
        Span.builder(new TraceId(1, 1), new SpanId(1), "a")
            .status(new Status(status, ""))
            .attributes(attributes(pairs))
            .build();

    assertThat(SpanOutcome.of(span)).isEqualTo(expected);
    assertThat(SpanOutcome.of(status, SpanFields.of(span))).isEqualTo(expected);
    assertThat(span.attributes())
        .filteredOn(it -> StatusCodes.outcomeOf(it.key(), it.value()) != SpanOutcome.SUCCESS)
        .allMatch(it -> it.value().text().matches(StatusCodes.errorPattern(it.key())));
  }

  @ParameterizedTest
  @CsvSource({"14, UNAVAILABLE", "DeadlineExceeded, DEADLINE_EXCEEDED", "ok, ''", "BUSY, BUSY"})
  void anRpcCodeHasOneSpelling(String sent, String expected) {
    assertThat(StatusCodes.rpc(SpanFields.of(attributes("rpc.status_code=" + sent))))
        .isEqualTo(expected);
  }
}
