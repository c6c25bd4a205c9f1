package io.meshspan.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.spring.ReceivedSpans;
import io.meshspan.spring.ReceivedSpans.Received;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** Tests the shop with real databases and a backend. */
@Timeout(300) // s
@Tag("slow")
class ShopTest {
  @TempDir Path folder;

  @Test
  void anOrderIsOneTraceFromHttpToTheDatabases() throws Exception {
    ServerProcess.assumeInstalled();
    try (Backend backend = Backend.start(BackendConfig.onFreePorts());
        ServerProcess postgres = ServerProcess.postgres();
        ServerProcess redis = ServerProcess.redis();
        ConfigurableApplicationContext shop =
            SpringApplication.run(
                ShopApplication.class,
                "--server.port=0",
                "--spring.datasource.url=jdbc:postgresql://localhost:"
                    + postgres.port()
                    + "/postgres",
                "--spring.data.redis.port=" + redis.port(),
                "--shop.raft.port=" + FreePorts.one(),
                "--shop.raft.directory=" + folder,
                "--otel.exporter.otlp.endpoint=http://localhost:" + backend.otlpHttpPort())) {
      String port = shop.getEnvironment().getProperty("local.server.port");
      assertThat(
              RestClient.create()
                  .put()
                  .uri("http://localhost:" + port + "/orders/a1?item=tea")
                  .retrieve()
                  .body(String.class))
          .startsWith("tea for 3, entry ");

      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(
              () -> {
                List<Received> spans = new ReceivedSpans(backend).of("shop");
                String trace = trace(spans, "PUT /orders/{id}");
                assertThat(spans.stream().filter(span -> span.trace().equals(trace)))
                    .extracting(Received::name, Received::parent)
                    .containsExactlyInAnyOrder(
                        tuple("PUT /orders/{id}", ""),
                        tuple("GET /prices/{item}", "PUT /orders/{id}"), // client span
                        tuple("GET /prices/{item}", "GET /prices/{item}"), // server span
                        tuple("ledger.transaction_commit", "PUT /orders/{id}"),
                        tuple("raft.write", "ledger.transaction_commit"),
                        tuple("INSERT postgres.orders", "PUT /orders/{id}"),
                        tuple("SET", "PUT /orders/{id}"));
                assertTheCommitLinksToTheWrite(spans);
              });
    }
  }

  /** Both link to the alias of the entry. */
  static void assertTheCommitLinksToTheWrite(List<Received> spans) {
    List<String> aliases =
        spans.stream()
            .filter(span -> span.name().equals("raft.write"))
            .flatMap(span -> span.references().stream().filter(each -> !each.equals(span.trace())))
            .toList();
    assertThat(spans)
        .filteredOn(span -> span.name().equals("raft.commit"))
        .anySatisfy(commit -> assertThat(commit.references()).containsAnyElementsOf(aliases));
  }

  private static String trace(List<Received> spans, String name) {
    assertThat(spans).extracting(Received::name).contains(name);
    return spans.stream()
        .filter(span -> span.name().equals(name))
        .findFirst()
        .orElseThrow()
        .trace();
  }
}
