package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.meshspan.spring.ReceivedSpans.Received;
import io.meshspan.spring.RunningService.Response;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Hooks;

/** Tests the spans of requests against OpenTelemetry's HTTP conventions. */
@Tag("slow")
class HttpSpansTest {
  @Nested
  class Servlet extends Contract {
    Servlet() {
      super(HttpService.SERVLET, "server.servlet.context-path=/api");
    }

    @Override
    List<String> clients() {
      return List.of("RestClient", "RestTemplate", "WebClient");
    }

    @Test
    void reactorKeepsSpringBootsDefault() {
      assertThat(Hooks.isAutomaticContextPropagationEnabled()).isFalse();
    }

    @Test
    void springSecurityStartsNoTrace() {
      Observation.start("spring.security.filterchains", service.bean(ObservationRegistry.class))
          .stop();
      assertThat(service.spans()).noneMatch(span -> span.name().contains("security"));
    }

    @Test
    void anyObservationHasIntegerPortsAndRedactedUrls() {
      Observation.createNotStarted("connect", service.bean(ObservationRegistry.class))
          .lowCardinalityKeyValue("net.sock.peer.port", "6379")
          .highCardinalityKeyValue("target", "redis://:HIDDEN@cache")
          .observe(() -> {});
      assertThat(service.spans())
          .filteredOn(span -> span.name().equals("connect"))
          .singleElement()
          .satisfies(
              span -> {
                assertThat(span.types()).containsEntry("net.sock.peer.port", "int64");
                assertThat(span.attributes())
                    .containsEntry("target", "redis://REDACTED:REDACTED@cache");
              });
    }
  }

  @Nested
  class Reactive extends Contract {
    Reactive() {
      super(HttpService.REACTIVE, "spring.webflux.base-path=/api");
    }

    @Override
    List<String> clients() {
      return List.of("WebClient");
    }

    @Test
    void operatorsStayInTheTrace() {
      Response response = service.get("/api/operator");
      assertThat(response.body()).isEqualTo(response.trace());
      assertThat(service.trace(response, 2))
          .extracting(Received::name, Received::parent)
          .contains(tuple("raft.commit", "GET /api/operator"));
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Contract {
    private final String[] properties;
    RunningService service;

    Contract(String... properties) {
      this.properties = properties;
    }

    abstract List<String> clients();

    @BeforeAll
    void start() {
      service = new RunningService(HttpService.class, properties);
    }

    @AfterAll
    void stop() {
      service.close();
      Hooks.disableAutomaticContextPropagation();
    }

    private Received clientSpan(String path, int spans) {
      return service.trace(service.get(path), spans).stream()
          .filter(span -> "client".equals(span.attributes().get("span.kind")))
          .findFirst()
          .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
      "/status/200, /status/{code}, 200,",
      "/status/404, /status/{code}, 404,",
      "/rejected, /rejected, 409,",
      "/status/503, /status/{code}, 503, 503",
      "/handled, /handled, 500, 500",
      "/thrown, /thrown, 500, 500",
      "/later/409, /later/{code}, 409,",
      "/later/503, /later/{code}, 503, 503"
    })
    void onlyA5xxIsAnErrorOfAServer(String path, String route, String status, String errorType) {
      Received span = service.trace(service.get("/api" + path), 1).get(0);
      assertThat(span.name()).isEqualTo("GET /api" + route);
      assertThat(span.attributes()).containsEntry("http.response.status_code", status);
      assertThat(span.types())
          .containsEntry("http.response.status_code", "int64")
          .containsEntry("server.port", "int64");
      assertThat(span.attributes().get("error.type")).isEqualTo(errorType);
      assertThat(span.attributes().containsKey("error")).isEqualTo(errorType != null);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a4xxAndA5xxAreErrorsOfAClient(String client) {
      for (String status : List.of("404", "503")) {
        Received span = clientSpan("/api/template/" + client + "/" + status, 3);
        assertThat(span.name()).isEqualTo("GET /api/status/{code}");
        assertThat(span.attributes())
            .containsEntry("error", "true")
            .containsEntry("error.type", status)
            .containsEntry("http.response.status_code", status);
        assertThat(span.types()).containsEntry("http.response.status_code", "int64");
      }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aUrlKeepsNoSecretsAndNamesNoSpan(String client) {
      Received span = clientSpan("/api/signed/" + client, 3);
      assertThat(span.name()).isEqualTo("GET");
      assertThat(span.attributes())
          .doesNotContainKey("error")
          .containsEntry(
              "url.full",
              "http://REDACTED:REDACTED@127.0.0.1:"
                  + service.port("server")
                  + "/api/status/200?a=1&X-Amz-Signature=REDACTED");
      assertThat(service.spans().toString())
          .contains("url.query=a=1&X-Amz-Signature=REDACTED")
          .doesNotContain("HIDDEN");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aFailedCallHasNoStatusCodeAndItsExceptionNoSecrets(String client) {
      Received span = clientSpan("/api/refused/" + client, 2);
      assertThat(span.attributes())
          .doesNotContainKey("http.response.status_code")
          .containsEntry("error", "true")
          .containsEntry("error.type", "java.net.ConnectException");
      assertThat(span.events().toString()).contains("exception.stacktrace");
      assertThat(service.spans().toString()).doesNotContain("HIDDEN");
    }

    @Test
    void anUnknownMethodNamesNoSpan() {
      Response response = RunningService.send("PURGE", service.port("server"), "/api/status/200");
      Received span = service.trace(response, 1).get(0);
      assertThat(span.name()).startsWith("HTTP");
      assertThat(span.attributes())
          .containsEntry("http.request.method", "_OTHER")
          .containsEntry("http.request.method_original", "PURGE");
    }

    @Test
    void metricsKeepSpringsTags() {
      service.get("/api/status/418");
      MeterRegistry meters = service.bean(MeterRegistry.class);
      await()
          .untilAsserted(
              () ->
                  assertThat(meters.find("http.server.requests").tag("status", "418").timers())
                      .singleElement()
                      .extracting(timer -> timer.getId().getTags().toString())
                      .isEqualTo(
                          "[tag(error=none), tag(exception=none), tag(method=GET),"
                              + " tag(outcome=CLIENT_ERROR), tag(status=418),"
                              + " tag(uri=/status/{code})]"));
    }
  }
}
