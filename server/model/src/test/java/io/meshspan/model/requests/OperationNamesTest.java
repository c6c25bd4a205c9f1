package io.meshspan.model.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.SpanKind;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OperationNamesTest {
  private final OperationNames names = new OperationNames();

  private String of(String service, String name, SpanKind kind, String pairs) {
    return names.of(service, name, kind, SpanFields.of(SpanOutcomeTest.attributes(pairs)));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          SERVER, GET,            url.path=/,                                    GET /
          SERVER, GET,            url.path=/orders/17/items/3/,                  GET /orders/{id}/items/{id}/
          SERVER, GET,            url.path=/v1beta1/oauth2/SKU-1234,             GET /v1beta1/oauth2/{id}
          SERVER, PUT,            url.path=/users/ann@example.org,               PUT /users/{id}
          SERVER, GET,            url.path=/a/9b1deb4d-3b7d-4bad-9bdd-2b0d7b3dcb6d, GET /a/{id}
          SERVER, HTTP POST,      http.target=/cart;jsessionid=1?token=secret,   POST /cart
          SERVER, get,            http.path=/cart,                               GET /cart
          SERVER, http get,       http.url=https://ann:pw@shop:8080/cart/2#top,  GET /cart/{id}
          SERVER, GET,            url.full=http://shop?next=/cart,               GET
          SERVER, GET,            http.route=/users/:name url.path=/users/ann,   GET /users/:name
          SERVER, GET /*,         http.route=/* url.path=/cart,                  GET /cart
          SERVER, GET,            url.path=/wp-admin http.status_code=404,       GET
          SERVER, GET,            other=1,                                       GET
          SERVER, checkout,       url.path=/cart,                                checkout
          SERVER, GET /orders/17, other=1,                                       GET /orders/{id}
          SERVER, files/Sha256,   other=1,                                       files/Sha256
          CLIENT, GET,            url.full=http://shop/cart,                     GET
          """)
  void aServerSpanWithoutARouteGetsOneFromItsPath(
      SpanKind kind, String name, String pairs, String expected) {
    assertThat(of("shop", name, kind, pairs)).isEqualTo(expected);
  }

  @Test
  void aServiceWithTooManyRoutesKeepsItsFirstOnes() {
    assertThat(
            IntStream.range(0, 1_000)
                .mapToObj(i -> "url.path=/" + "a".repeat(1 + i % 30) + "/" + "b".repeat(1 + i / 30))
                .map(path -> of("wiki", "GET", SpanKind.SERVER, path))
                .distinct())
        .hasSize(201)
        .endsWith("GET");
    assertThat(of("wiki", "GET", SpanKind.SERVER, "url.path=/a/b")).isEqualTo("GET /a/b");
    assertThat(of("shop", "GET", SpanKind.SERVER, "url.path=/cart")).isEqualTo("GET /cart");
  }

  @Test
  void aLongNameIsCutBetweenCharacters() {
    assertThat(OperationNames.withoutIds("a" + "😀".repeat(200)))
        .isEqualTo("a" + "😀".repeat(99) + "…");
  }
}
