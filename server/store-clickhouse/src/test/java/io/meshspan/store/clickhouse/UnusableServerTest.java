package io.meshspan.store.clickhouse;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Error messages that can be tested without ClickHouse. */
final class UnusableServerTest {
  @Test
  void reportsAUrlThatIsNotClickHouse() throws IOException {
    HttpServer other =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    other.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    other.start();
    ClickHouseOptions wrong =
        ClickHouseOptions.of(
            List.of(URI.create("http://127.0.0.1:" + other.getAddress().getPort())));
    try {
      SchemaTest.assertRefused(wrong, "does not answer like ClickHouse", "8123");
    } finally {
      other.stop(0);
    }
    SchemaTest.assertRefused(wrong, "check that it runs");
  }

  @Test
  void reportsAnUnsupportedVersion() {
    URI url = URI.create("http://127.0.0.1:8123");
    Schema.checkRelease(url, "25.8.1.5101");
    for (String old : List.of("18.16.1", "25.3.6.56", "")) {
      assertThatThrownBy(() -> Schema.checkRelease(url, old))
          .hasMessageContaining("upgrade it to 25.8 or later");
    }
  }
}
