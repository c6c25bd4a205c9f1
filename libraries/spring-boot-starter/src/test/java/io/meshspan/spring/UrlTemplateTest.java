package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlTemplateTest {
  @ParameterizedTest
  @CsvSource({
    "/items/{id}, /items/{id}",
    "/v2/oauth2/{id}.json?sig=1#top, /v2/oauth2/{id}.json",
    "/items/{id};jsessionid=1, /items/{id}",
    "/lb://ann:pw@stock/items/{id}, /items/{id}"
  })
  void aPathWithVariablesIsATemplate(String uri, String template) {
    assertThat(UrlTemplate.of(uri)).isEqualTo(template);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "none",
        "/",
        "/items/4711",
        "/items/tea",
        "/items/tea?size={size}",
        "/users/7/items/{id}",
        "/users/f81d4fae-7dec/items/{id}",
        "/users/ann@example.org/items/{id}",
        "/bot123456:secret/{method}"
      })
  void aPathThatMayContainAnIdIsNone(String uri) {
    assertThat(UrlTemplate.of(uri)).isNull();
  }
}
