package io.meshspan.sdk.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.BigRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetryAfterTest {
  private static final Instant NOW = Instant.parse("1994-11-06T08:49:30Z");

  @ParameterizedTest
  @CsvSource({
    "7, 7",
    "' 7 ', 7",
    "'Sun, 06 Nov 1994 08:49:37 GMT', 7",
    "'Sunday, 06-Nov-94 08:49:37 GMT', 7",
    "Sun Nov  6 08:49:37 1994, 7",
    "'Sun, 06 Nov 1994 08:00:00 GMT', 0",
    "-5, 0",
    "1.5, 0",
    "soon, 0",
    "'', 0"
  })
  void secondsAndDatesAreParsed(String value, long seconds) {
    assertThat(RetryAfter.delay(value, null, NOW)).isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void datesAreRelativeToTheServersClock() {
    String sent = "Fri, 31 Dec 1999 23:59:59 GMT";

    assertThat(RetryAfter.delay("Sat, 01 Jan 2000 00:00:04 GMT", sent, NOW)).hasSeconds(5);
  }

  @Property(seed = "1")
  void theDelayIsNeverNegative(@ForAll String value, @ForAll String date) {
    assertThat(RetryAfter.delay(value, date, NOW)).isBetween(Duration.ZERO, Duration.ofDays(4_000));
  }

  @Property(seed = "1")
  void numbersOfAnyLengthAreParsed(
      @ForAll @BigRange(min = "0", max = "99999999999999999999") BigInteger seconds) {
    Duration delay = RetryAfter.delay(seconds.toString(), null, NOW);

    assertThat(delay.isZero()).isEqualTo(seconds.signum() == 0);
  }
}
