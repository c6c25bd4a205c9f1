package io.meshspan.store.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class Wtf8Test {
  @ParameterizedTest
  @ValueSource(
      strings = {"", "a\u00e9\ud83d\ude80", "\ud800", "\udc00\ud800x", "\ufffd\udfff\ud7ff"})
  void stringsSurviveTheirEncoding(String text) {
    byte[] bytes = Wtf8.encode(text);
    assertThat(Wtf8.decode(bytes, 0, bytes.length)).isEqualTo(text);
  }
}
