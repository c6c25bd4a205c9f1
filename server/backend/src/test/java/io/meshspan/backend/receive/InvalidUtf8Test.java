package io.meshspan.backend.receive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import java.net.URI;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A text that was cut within a character is repaired, and its batch is kept. */
final class InvalidUtf8Test {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final Client client = new Client(backend);

  @AfterEach
  void end() {
    backend.close();
  }

  @Test
  void inOtlpProtobuf() {
    var span = SentSpans.full().setName("cut?");
    var other = SentSpans.full().setName("whole").setSpanId(ByteString.copyFromUtf8("12345678"));
    assertRepaired(
        backend.otlpHttpPort() + "/v1/traces",
        "application/x-protobuf",
        SentSpans.of("shop", span, other).toByteString().toString(ISO_8859_1));
  }

  @Test
  void inOtlpJson() {
    assertRepaired(
        backend.otlpHttpPort() + "/v1/traces",
        "application/json",
        """
        {"resourceSpans":[{"scopeSpans":[{"spans":[
          {"traceId":"%1$s","spanId":"0000000000000001","name":"cut?","startTimeUnixNano":"1","endTimeUnixNano":"2"},
          {"traceId":"%1$s","spanId":"0000000000000002","name":"whole","startTimeUnixNano":"1","endTimeUnixNano":"2"}]}]}]}
        """
            .formatted(SentSpans.TRACE));
  }

  @Test
  void inZipkinJson() {
    assertRepaired(
        backend.ports().zipkin() + "/api/v2/spans",
        "application/json",
        """
        [{"traceId":"%1$s","id":"0000000000000001","name":"cut?","timestamp":1,"duration":1},
         {"traceId":"%1$s","id":"0000000000000002","name":"whole","timestamp":1,"duration":1}]
        """
            .formatted(SentSpans.TRACE));
  }

  private void assertRepaired(String portAndPath, String type, String message) {
    byte[] body = message.replace("cut?", "cut\342").getBytes(ISO_8859_1);
    var response =
        client.send(
            HttpRequest.newBuilder(URI.create("http://localhost:" + portAndPath))
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build());

    assertThat(response.statusCode()).as(response.body()).isIn(200, 202);
    assertThat(client.json("/api/meshspan/traces/" + SentSpans.TRACE).path("spans"))
        .map(span -> span.path("name").asText())
        .containsExactlyInAnyOrder("cut\uFFFD", "whole");
  }
}
