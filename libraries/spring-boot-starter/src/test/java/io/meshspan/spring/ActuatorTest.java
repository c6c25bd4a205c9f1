package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.spring.ReceivedSpans.Received;
import io.meshspan.spring.RunningService.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Hooks;

/** Tests that Actuator's endpoints are not traced, wherever they are. */
@Tag("slow")
class ActuatorTest {
  private static final String SECURITY = "spring.autoconfigure.exclude=";
  private static final String OWN_PORT = "management.server.port=0";
  private static final String LOOPBACK = "management.server.address=127.0.0.1";

  @AfterEach
  void resetReactor() {
    Hooks.disableAutomaticContextPropagation();
  }

  private static void probe(RunningService service, String namespace, String path) {
    assertThat(RunningService.send("GET", service.port(namespace), path).body()).contains("UP");
  }

  /** The request shows that tracing works, and that the probes' spans had time to arrive. */
  private static void assertOnlyTraceIs(RunningService service, String path) {
    Response request = service.get(path);
    service.awaitSpans(
        spans -> {
          assertThat(spans).anyMatch(span -> span.name().startsWith("GET"));
          assertThat(spans).allMatch(span -> span.trace().equals(request.trace()));
        });
  }

  @Test
  void belowAContextPathAndAServletPathWithoutABasePath() {
    try (RunningService service =
        new RunningService(
            HttpService.class,
            "server.servlet.context-path=/shop",
            "spring.mvc.servlet.path=/api",
            "management.endpoints.web.base-path=/",
            "management.endpoints.web.exposure.include=health,meshspan",
            "management.endpoint.health.probes.add-additional-paths=true",
            "otel.traces.sampler=always_on")) {
      probe(service, "server", "/shop/api/health");
      probe(service, "server", "/shop/api/livez");
      assertOnlyTraceIs(service, "/shop/api/status/200");

      service.bean(Meshspan.class).raft().commitEntries(-1, 1).close();
      assertThat(service.get("/shop/api/meshspan").body())
          .as("the endpoint counts what the bean rejects")
          .contains("\"rejections\":{\"");
    }
  }

  @Test
  void onItsOwnPortWithSpringSecurity() {
    try (RunningService service =
        new RunningService(HttpService.class, SECURITY, OWN_PORT, LOOPBACK)) {
      probe(service, "management", "/actuator/health");
      assertOnlyTraceIs(service, "/actuator/of-the-application"); // ends on the error page
      assertThat(service.spans())
          .extracting(Received::name)
          .contains("security filterchain before");
    }
  }

  @Test
  void belowTheBasePathOfWebFluxWithSpringSecurity() {
    try (RunningService service =
        new RunningService(
            HttpService.class, HttpService.REACTIVE, SECURITY, "spring.webflux.base-path=/api")) {
      probe(service, "server", "/api/actuator/health");
      assertOnlyTraceIs(service, "/api/status/200");
      assertThat(service.spans())
          .extracting(Received::name)
          .contains("security filterchain before");
    }
  }

  @Test
  void onItsOwnPortWithWebFlux() {
    try (RunningService service =
        new RunningService(
            HttpService.class,
            HttpService.REACTIVE,
            OWN_PORT,
            LOOPBACK,
            "management.server.base-path=/admin")) {
      probe(service, "management", "/admin/actuator/health");
      assertOnlyTraceIs(service, "/status/200");
    }
  }
}
