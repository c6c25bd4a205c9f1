package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeArgumentTest {
  private static final long NOW =
      Instant.parse("2026-03-20T12:00:00Z").getEpochSecond() * 1_000_000_000;
  private static final long END =
      Instant.parse("2026-03-10T12:00:00Z").getEpochSecond() * 1_000_000_000;

  private static long parse(String text) {
    return TimeArgument.parse("start", text, NOW, END);
  }

  @ParameterizedTest
  @CsvSource({
    "now, 2026-03-20T12:00:00Z",
    "' NOW ', 2026-03-20T12:00:00Z",
    "now-1h, 2026-03-20T11:00:00Z",
    "now - 1h30m, 2026-03-20T10:30:00Z",
    "now+5m, 2026-03-20T12:05:00Z",
    "now-2w, 2026-03-06T12:00:00Z",
    "-15m, 2026-03-20T11:45:00Z",
    "2 hours ago, 2026-03-20T10:00:00Z",
    "7d, 2026-03-03T12:00:00Z",
    "1.5d, 2026-03-09T00:00:00Z",
    "1d 12h, 2026-03-09T00:00:00Z",
    "1500ms, 2026-03-10T11:59:58.500Z",
    "36500d, 1970-01-01T00:00:00Z",
    "0001-01-01T00:00:00Z, 1970-01-01T00:00:00Z",
    "1772373720, 2026-03-01T14:02:00Z",
    "1772373720500, 2026-03-01T14:02:00.500Z",
    "2026-03-01T15:02:00+01:00, 2026-03-01T14:02:00Z",
    "2026-03-01 14:02Z, 2026-03-01T14:02:00Z"
  })
  void aDurationCountsFromTheEndAndOtherFormsDoNot(String text, Instant expected) {
    assertThat(Instant.EPOCH.plusNanos(parse(text))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yesterday",
        "now-",
        "now/d",
        "now-1M",
        "15",
        "2026-03-01T14:02:00",
        "now+99999d",
        "9999999999"
      })
  void anotherTextIsRejectedWithTheAcceptedForms(String text) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(InvalidParameterException.class)
        .hasMessageContainingAll("start: \"" + text + "\"", "now-1h", "7d");
  }

  @Test
  void anyTextIsATimeOrRejected() {
    Random random = new Random(Long.getLong("test.seed", 20_261_226L));
    List<String> parts =
        List.of("now", "-", "+", " ", "1", "99999", ".", "d", "w", "m", ":", "$", " ago");
    for (int round = 0; round < 5_000; round++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(7), 0, parts.size()).forEach(i -> text.append(parts.get(i)));
      try {
        assertThat(parse(text.toString())).isNotNegative();
      } catch (InvalidParameterException e) {
        assertThat(e).hasMessageStartingWith("start: ");
      }
    }
  }
}
