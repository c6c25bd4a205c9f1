package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpRequestWriter;
import com.linecorp.armeria.common.RequestHeaders;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.proto.rpc.Status;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Responses to large messages and unknown compressions. The budget holds one message, so a leak
 * fails later tests.
 */
final class MessageLimitsTest {
  private static final int LIMIT = 1 << 20;
  private static final String TOO_LARGE = "the message is too large: the limit is 1 MiB";
  private static final Backend BACKEND =
      Backend.start(
          BackendConfig.onFreePorts().withReceiveLimits(new ReceiveLimits(LIMIT, LIMIT, LIMIT)));

  @AfterAll
  static void stop() {
    BACKEND.close();
  }

  /** Whether a request has {@code Content-Length}. */
  enum Length {
    DECLARED,
    UNKNOWN
  }

  @ParameterizedTest
  @CsvSource({
    "h1c, DECLARED, identity",
    "h1c, UNKNOWN, identity",
    "h2c, DECLARED, identity",
    "h2c, UNKNOWN, identity",
    "h1c, DECLARED, gzip"
  })
  void httpClientsGetAStatusInTheirEncoding(String scheme, Length length, String encoding)
      throws Exception {
    byte[] large = message(LIMIT + 1, encoding);
    var json = send(scheme, http("json", encoding), length, large);
    assertThat(json.status().code()).isEqualTo(413);
    assertThat(Client.parse(json.contentUtf8()).path("message").asText()).startsWith(TOO_LARGE);
    RequestHeaders headers = http("x-protobuf", encoding);
    var protobuf = send(scheme, headers, length, large);
    assertThat(protobuf.status().code()).isEqualTo(413);
    assertThat(Status.parseFrom(protobuf.content().array()).getMessage()).startsWith(TOO_LARGE);
    assertThat(send(scheme, headers, length, message(LIMIT, encoding)).status().code())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"DECLARED, identity", "UNKNOWN, identity", "UNKNOWN, gzip"})
  void grpcClientsGetResourceExhaustedWithoutRetryInfo(Length length, String encoding) {
    var headers = call(encoding, length, LIMIT + 1).headers();
    assertThat(headers.get("grpc-status")).isEqualTo("8");
    assertThat(headers.get("grpc-message")).startsWith(TOO_LARGE);
    assertThat(headers.get("grpc-status-details-bin")).isNull();
    assertThat(call(encoding, length, LIMIT).trailers().get("grpc-status")).isEqualTo("0");
  }

  @Test
  void anUnknownCompressionIsAnsweredWithTheAcceptedOnes() {
    var http = send("h1c", http("json", "br"), Length.DECLARED, new byte[9]);
    assertThat(http.status().code()).isEqualTo(415);
    assertThat(http.contentUtf8()).contains("br", "gzip", "zstd", "snappy");
    assertThat(http.headers().get("accept-encoding")).contains("gzip", "zstd", "snappy");
    var grpc = call("br", Length.UNKNOWN, LIMIT).headers();
    assertThat(grpc.get("grpc-status")).isEqualTo("12");
    assertThat(grpc.get("grpc-accept-encoding")).contains("gzip", "deflate", "zstd", "snappy");
    assertThat(grpc.isEndOfStream()).isTrue();
  }

  @Test
  void healthChecksOnAPortForSpansAreLimitedToo() {
    var headers =
        RequestHeaders.of(
            HttpMethod.POST, "/grpc.health.v1.Health/Check", "content-type", "application/grpc");
    assertThat(send("h2c", headers, Length.DECLARED, new byte[70_000]).status().code())
        .isEqualTo(413);
  }

  /** A valid request of about 1 MiB: one unknown field, with four bytes of tag and length. */
  private static byte[] message(int size, String encoding) {
    byte[] message = BytesValue.of(ByteString.copyFrom(new byte[size - 4])).toByteArray();
    message[0] = (15 << 3) | 2;
    return encoding.equals("gzip") ? Client.gzip(message) : message;
  }

  private static RequestHeaders http(String type, String encoding) {
    return RequestHeaders.of(
        HttpMethod.POST,
        Receivers.HTTP_PATH,
        "content-type",
        "application/" + type,
        "content-encoding",
        encoding);
  }

  private static AggregatedHttpResponse call(String encoding, Length length, int size) {
    byte[] message = message(size, encoding);
    ByteBuffer framed = ByteBuffer.allocate(5 + message.length);
    framed.put((byte) (encoding.equals("identity") ? 0 : 1)).putInt(message.length).put(message);
    var headers =
        RequestHeaders.of(
            HttpMethod.POST,
            Receivers.GRPC_PATH,
            "content-type",
            "application/grpc",
            "grpc-encoding",
            encoding);
    return send("h2c", headers, length, framed.array());
  }

  private static AggregatedHttpResponse send(
      String scheme, RequestHeaders headers, Length length, byte[] body) {
    HttpRequestWriter request =
        HttpRequest.streaming(
            length == Length.DECLARED
                ? headers.toBuilder().contentLength(body.length).build()
                : headers);
    request.write(HttpData.wrap(body));
    request.close();
    return WebClient.of(scheme + "://127.0.0.1:" + BACKEND.otlpHttpPort())
        .blocking()
        .execute(request);
  }
}
