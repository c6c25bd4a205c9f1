package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.resource.ClientResources;
import io.meshspan.api.Meshspan;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.sdk.MeshspanSdk;
import io.meshspan.spring.ReceivedSpans.Received;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.autoconfigure.actuate.observability.AutoConfigureObservability;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Tests the starter with Spring Boot 3.5, whose modules and classes have other names. */
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "spring.application.name=shop",
      "spring.datasource.generate-unique-name=false",
      "spring.datasource.name=shop",
      "management.endpoints.web.exposure.include=health,meshspan",
      "management.health.redis.enabled=false"
    })
@AutoConfigureObservability
@Tag("slow")
class Boot3ServiceTest {
  private static final Backend BACKEND = Backend.start(BackendConfig.onFreePorts());

  private final RestClient client = RestClient.create(); // not Spring Boot's: not traced

  @LocalServerPort private int port;
  @Autowired private MeshspanSdk sdk;
  @Autowired private ClientResources redis;

  @DynamicPropertySource
  static void sendToTheBackend(DynamicPropertyRegistry properties) {
    properties.add(
        "otel.exporter.otlp.endpoint", () -> "http://127.0.0.1:" + BACKEND.otlpHttpPort());
  }

  @AfterAll
  static void stopBackend() {
    BACKEND.close();
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  @EnableAsync
  @Import({Orders.class, Mail.class})
  static class Shop {}

  @RestController
  static class Orders {
    private final JdbcTemplate sql;
    private final RestClient client;
    private final Mail mail;

    Orders(JdbcTemplate sql, RestClient.Builder client, Mail mail) {
      this.sql = sql;
      this.client = client.build();
      this.mail = mail;
      sql.execute("create table orders(id varchar primary key)");
    }

    @GetMapping("/orders/{id}")
    String order(@PathVariable String id, HttpServletRequest request) {
      sql.update("insert into orders values (?)", id);
      mail.confirm(id);
      return client
          .get()
          .uri(
              "http://ann:HIDDEN@127.0.0.1:" + request.getLocalPort() + "/prices/{id}?sig=HIDDEN",
              id)
          .retrieve()
          .body(String.class);
    }

    @GetMapping("/prices/{id}")
    String price(@PathVariable String id) {
      return "7 for " + id;
    }
  }

  static class Mail {
    private final Meshspan meshspan;

    Mail(Meshspan meshspan) {
      this.meshspan = meshspan;
    }

    @Async
    public void confirm(String id) {
      meshspan.mesh().messageForwarding("shop", "customer", id).close();
    }
  }

  private String get(String path) {
    return client.get().uri("http://127.0.0.1:" + port + path).retrieve().body(String.class);
  }

  @Test
  void theRedisClientIsObserved() {
    assertThat(redis.tracing().isEnabled()).isTrue();
  }

  @Test
  void requestsAreTracedAndProbesAreNot() {
    assertThat(get("/actuator/health")).contains("UP");
    assertThat(get("/actuator/meshspan")).contains("\"state\":\"EXPORTING\"");
    assertThat(get("/orders/a1")).isEqualTo("7 for a1");
    await()
        .untilAsserted(
            () -> {
              sdk.flush(Duration.ofSeconds(30));
              assertThat(new ReceivedSpans(BACKEND).of("shop"))
                  .extracting(Received::name, Received::parent)
                  .containsExactlyInAnyOrder(
                      tuple("CREATE table shop.orders", ""), // at startup
                      tuple("GET /orders/{id}", ""),
                      tuple("INSERT shop.orders", "GET /orders/{id}"),
                      tuple("mesh.message_forward", "GET /orders/{id}"),
                      tuple("GET /prices/{id}", "GET /orders/{id}"),
                      tuple("GET /prices/{id}", "GET /prices/{id}"));
            });
    List<Received> spans = new ReceivedSpans(BACKEND).of("shop");
    assertThat(spans.toString()).contains("url.query=sig=REDACTED").doesNotContain("HIDDEN");
    assertThat(spans)
        .filteredOn(span -> span.name().startsWith("GET"))
        .extracting(span -> span.types().get("http.response.status_code"))
        .containsOnly("int64");
  }
}
