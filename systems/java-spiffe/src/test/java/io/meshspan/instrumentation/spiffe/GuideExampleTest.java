package io.meshspan.instrumentation.spiffe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.examples.SpiffeGreeting;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class GuideExampleTest {
  private static final String ENDPOINT = "otel.exporter.otlp.endpoint";

  @Test
  void theProgramOfTheGuideExportsItsSpans() throws Exception {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer backend =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    backend.createContext(
        "/",
        exchange -> {
          requests.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    backend.start();
    System.setProperty(ENDPOINT, "http://127.0.0.1:" + backend.getAddress().getPort());
    try (ServedWorkloadApi served = new ServedWorkloadApi()) {
      Authority authority = new Authority("mesh.test");
      served.push(authority, authority.svid("spiffe://mesh.test/greeting", Duration.ofMinutes(5)));

      SpiffeGreeting.main(new String[] {served.address()});
    } finally {
      System.clearProperty(ENDPOINT);
      GlobalOpenTelemetry.resetForTest();
      backend.stop(0);
    }

    assertThat(String.join("", requests))
        .contains("spiffe.svid_fetch", "spiffe.mtls_handshake", "accepted");
  }
}
