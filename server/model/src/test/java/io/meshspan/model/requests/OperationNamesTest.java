package io.meshspan.model.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
          SERVER, GET,            url.path=/hash/sha256,                         GET /hash/sha256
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

  private String get(String path) {
    return of("shop", "GET", SpanKind.SERVER, "url.path=" + path);
  }

  /** Different words without digits. */
  private static Stream<String> words(int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i -> "" + (char) ('a' + i % 26) + (char) ('a' + i / 26 % 26) + (char) ('a' + i / 676));
  }

  @Test
  void junkPathsNeitherDisplaceRoutesNorKeepNewOnesOut() {
    get("/cart");

    assertThat(words(1_000).map(word -> get("/" + word)).distinct()).hasSize(200).endsWith("GET");
    assertThat(get("/cart")).isEqualTo("GET /cart");
    assertThat(Stream.generate(() -> get("/offers")).limit(4))
        .containsExactly("GET", "GET", "GET /offers", "GET /offers");
    assertThat(names.routesOf("shop", "GET")).hasSize(200).contains("GET /cart");
    assertThat(of("wiki", "GET", SpanKind.SERVER, "url.path=/a")).isEqualTo("GET /a");
  }

  @Test
  void aSegmentWithManyValuesIsAName() {
    List<String> pages = List.of("", "/cart", "/orders/7", "/inbox", "/likes", "/friends");
    words(51).forEach(user -> pages.forEach(page -> get("/users/" + user + page)));

    assertThat(get("/users/ann/orders/12")).isEqualTo("GET /users/{name}/orders/{id}");
    assertThat(of("shop", "DELETE", SpanKind.SERVER, "url.path=/users/ann"))
        .isEqualTo("DELETE /users/{name}");
    assertThat(get("/users/")).isEqualTo("GET /users/");
    assertThat(names.routesOf("shop", "GET")).hasSize(pages.size() + 1);
    assertThat(OperationNames.pathsOf("GET /users/{name}/orders/{id}"))
        .accepts("/users/ann/orders/12", "http://shop/users/7/orders/1?all")
        .rejects("/users/ann/orders", "/users/ann/x/orders/12", "/users/ann/orders/open");
  }

  @Test
  void rejectedRequestsAndTemplatesMakeNoName() {
    words(60).forEach(word -> get("/api/" + word + " http.status_code=401"));
    assertThat(get("/api/cart")).isEqualTo("GET /api/cart");

    assertThat(words(60).map(word -> of("shop", "GET", SpanKind.SERVER, "http.route=/v1/" + word)))
        .doesNotHaveDuplicates();
  }

  @Test
  void aLongNameIsCutBetweenCharacters() {
    assertThat(OperationNames.withoutIds("a" + "😀".repeat(200)))
        .isEqualTo("a" + "😀".repeat(99) + "…");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/", "/api/v2/", "/shop/REST/"})
  void theResourcesOfALargeApiAreNoNames(String base) {
    assertThat(words(80).map(word -> get(base + word))).doesNotHaveDuplicates();
  }
}
