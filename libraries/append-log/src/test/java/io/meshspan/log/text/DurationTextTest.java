package io.meshspan.log.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.log.text.DurationText.Syntax;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationTextTest {
  @ParameterizedTest
  @CsvSource({"1.5 s, PT1.5S", "1H 30Min, PT90M", "2w1d, P15D", "1.9ms, PT0.001S", "0s, PT0S"})
  void settingsAreReadAsPeopleTypeThem(String text, Duration expected) {
    assertThat(DurationText.parse(text)).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "s", "-1s", "1s2", "1,5s", "5us", "106752d"})
  void aSettingNeedsAUnitAndMustNotOverflow(String text) {
    assertThat(DurationText.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0s",
    "999, 999ns",
    "1500, 1.5µs",
    "268000000, 268ms",
    "60000000000, 1m0s",
    "3602500000000, 1h0m2.5s",
    "9223372036854775807, 2562047h47m16.854775807s"
  })
  void formatsAsGoDoesAndReadsThatAgain(long nanos, String text) {
    assertThat(DurationText.format(nanos)).isEqualTo(text);
    assertThat(DurationText.format(-nanos)).isEqualTo(nanos == 0 ? text : "-" + text);
    assertThat(DurationText.nanos(text, Syntax.GO)).contains(nanos);
    assertThat(DurationText.nanos(text, Syntax.TRACEQL)).contains(nanos);
  }
}
