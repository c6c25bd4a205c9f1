package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The filters of the search form, and the TraceQL that the backend writes for them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SearchFormTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());

  @BeforeAll
  void sendTwelveRequests() {
    try (Mesh mesh = new Mesh(backend)) {
      for (int i = 0; i < 12; i++) {
        TraceScript trace =
            new TraceScript("%032x".formatted(i + 1), System.currentTimeMillis() - 60_000);
        trace
            .span(-1, i < 9 ? "shop" : "till", "GET /cart", "SERVER", 0, 1_000L * (i + 1))
            .with("code", i < 3 ? 503 : 200)
            .with(
                "size",
                List.of("-3", "7", "60", "499.5", "500", "1000", "many").get(Math.min(i, 6)))
            .with("tenant", i < 5 ? "acme" : "a \"b\"")
            .with("zip", i < 2 ? "10115" : i < 6 ? (Object) 10115 : "01234")
            .with("ratio", i < 7 ? 1.0 : -0.5)
            .with("cached", i < 4)
            .with("id", Long.MAX_VALUE - i)
            .with("flags", i < 8 ? List.of("beta", "dark") : List.of("dark"))
            .with("odd (key)", i)
            .event("retry", 1, i < 1 ? Map.of("attempt", 2) : Map.of())
            .failed(i < 3 ? "no stock" : "");
        trace.span(0, "shop", "SELECT", "CLIENT", 0, 500).with("table", "carts");
        mesh.send(trace);
      }
      mesh.arrives();
    }
  }

  @AfterAll
  void stop() {
    backend.close();
  }

  private JsonNode search(String parameters) {
    return new Client(backend).json("/api/meshspan/search?" + parameters);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          code>=500                        | 3  |
          code<500                         | 9  |
          size>=500                        | 2  |
          size>60                          | 3  |
          size<500                         | 4  |
          size<=7                          | 2  |
          size<499.75                      | 4  |
          code!=200                        | 3  |
          tenant!=acme                     | 7  |
          tenant=a "b"                     | 7  |
          tenant=~ac.*                     | 5  |
          zip=10115                        | 6  |
          zip!=10115                       | 6  |
          zip=01234                        | 6  |
          ratio=1.0                        | 7  |
          ratio=1                          | 7  |
          ratio<-1e-1                      | 5  |
          cached=TRUE                      | 4  |
          id=9223372036854775806           | 1  |
          id=9223372036854775808           | 0  |
          flags=beta                       | 8  |
          odd (key)>9                      | 2  |
          error=TRUE                       | 3  |
          error!=true                      | 9  | operation=GET+/cart
          attempt=2                        | 1  |
          event=retry                      | 12 |
          span.kind=SERVER                 | 3  | service=till
          otel.status_description=no stock | 3  |
          resource.service.name=till       | 3  |
          span.tenant=acme                 | 2  | minDuration=2.5ms&maxDuration=4000001ns
          table=carts                      | 0  | operation=GET+/cart
          """)
  void aFilterAndItsQueryFindTheSameTraces(String filter, int count, String more) {
    JsonNode found = search("attribute=" + URLEncoder.encode(filter, UTF_8) + "&" + more);
    String query = found.at("/form/traceQl").asText();

    assertThat(found.get("traces")).as(query).hasSize(count);
    assertThat(found.at("/form/unknownAttributes")).isEmpty();
    assertThat(search("q=" + URLEncoder.encode(query, UTF_8)).get("traces"))
        .isEqualTo(found.get("traces"));
  }

  @Test
  void numbersAreComparedAsTextOnlyIfSomeAreText() {
    assertThat(search("attribute=code%3E500").at("/form/traceQl").asText())
        .isEqualTo("{ span.code > 500 }");
  }

  @Test
  void aRouteFromPathsIsListedOfferedAndFoundBesideSpansOfThatName() {
    try (Backend other = Backend.start(BackendConfig.onFreePorts())) {
      Client client = new Client(other);
      long start = (System.currentTimeMillis() - 60_000) * 1_000_000;
      for (int i = 0; i < 61; i++) {
        client.postJson(
            """
            {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"shop"}}]},
             "scopeSpans":[{"spans":[{"traceId":"%032x","spanId":"00000000000000a1","name":"%s","kind":2,
               "traceState":"ot=th:%d","startTimeUnixNano":"%d","endTimeUnixNano":"%4$d",
               "attributes":[{"key":"url.path","value":{"stringValue":"/users/u%1$d"}}]}]}]}]}
            """
                .formatted(i + 1, i < 60 ? "GET" : "GET /users/{name}", i % 2 * 8, start + i));
      }

      assertThat(
              client
                  .json("/api/meshspan/search?operation=GET+/users/%7Bname%7D")
                  .findValuesAsText("firstName"))
          .hasSize(61)
          .containsOnly("GET /users/{name}");
      assertThat(
              client
                  .json("/api/meshspan/services")
                  .at("/services/0/operations")
                  .findValuesAsText("name"))
          .containsExactly("GET", "GET /users/{name}");
      assertThat(client.json("/api/meshspan/search?operation=GET").get("traces")).isEmpty();
      JsonNode sampled = client.json("/api/meshspan/search?attribute=w3c.tracestate%3D+ot%3Dth:8");
      assertThat(sampled.get("traces")).hasSize(30);
      assertThat(sampled.at("/form/kept/tags").asText()).isEqualTo("w3c.tracestate=\"ot=th:8\"");
    }
  }

  @Test
  void anAttributeThatNoSpanHasIsNamed() {
    assertThat(search("attribute=tennant%3Dacme").at("/form/unknownAttributes/0").asText())
        .isEqualTo("tennant");
  }

  @Test
  void aFilterWithoutAnOperatorIsRejected() {
    assertThat(new Client(backend).get("/api/meshspan/search?attribute=tenant").statusCode())
        .isEqualTo(400);
  }
}
