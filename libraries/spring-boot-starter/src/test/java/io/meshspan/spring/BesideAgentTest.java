package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.spring.ReceivedSpans.Received;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

/** Runs the service of {@link ServiceTest} with OpenTelemetry's Java agent. */
@Timeout(180) // s
@Tag("process")
class BesideAgentTest {
  /** Requests one order from itself, and ends. */
  static final class Application {
    public static void main(String[] arguments) {
      try (ConfigurableApplicationContext shop =
          SpringApplication.run(ServiceTest.Shop.class, "--server.port=0")) {
        String port = shop.getEnvironment().getProperty("local.server.port");
        RestClient.create()
            .get()
            .uri("http://127.0.0.1:" + port + "/orders/a1")
            .retrieve()
            .toBodilessEntity();
      }
    }
  }

  @Test
  void onlyTheAgentTraces() throws Exception {
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      Process application =
          AgentJvm.command(backend, Application.class).redirectErrorStream(true).start();
      String log = new String(application.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(log).containsOnlyOnce("OpenTelemetry's Java agent traces this application.");
      assertThat(application.waitFor()).as(log).isZero();
      assertThat(new ReceivedSpans(backend).of("shop"))
          .extracting(Received::name)
          .containsOnlyOnce("GET /orders/{id}", "GET /prices/{id}", "mesh.message_forward");
    }
  }
}
