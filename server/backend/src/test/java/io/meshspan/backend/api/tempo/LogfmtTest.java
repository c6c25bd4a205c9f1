package io.meshspan.backend.api.tempo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogfmtTest {
  @Test
  void quotedValuesHaveTheEscapesOfJson() {
    assertThat(
            Logfmt.parse("tags", "a=\"\\n\\t\\r\\b\\f\\/\\\\\\\"\\u00fc\" job=App\\Jobs url=/?a=b"))
        .isEqualTo(Map.of("a", "\n\t\r\b\f/\\\"ü", "job", "App\\Jobs", "url", "/?a=b"));
  }

  @Test
  void readsWhatItFormats() {
    Map<String, String> pairs = Map.of("a", "\\n\n\" =\\", "b", "");
    assertThat(Logfmt.parse("tags", Logfmt.format(pairs))).isEqualTo(pairs);
  }

  @ParameterizedTest
  @CsvSource({
    "a=\"App\\Jobs\", backslash",
    "a=\"\\u12\", backslash",
    "a=\"b\\, unterminated",
    "a=b\"c\", quote the whole value",
    "a=\"b\"c, missing space"
  })
  void namesWhatItCannotRead(String text, String cause) {
    assertThatThrownBy(() -> Logfmt.parse("tags", text)).hasMessageContainingAll(cause, "at pos");
  }
}
