package io.meshspan.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClickHouseUrlsTest {
  @Test
  void urlsKeepTheirOrderAndLoseTheirSlash() {
    assertThat(
            ClickHouseUrls.parse("clickhouse=HTTP://B:8123/, https://a.example,http://[::1]:8124"))
        .extracting(URI::toString)
        .containsExactly("http://b:8123", "https://a.example", "http://[::1]:8124");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://ch:8123                              | must be clickhouse=
          clickhous=http://a:secret@ch:8123           | must be clickhouse=
          clickhouse                                  | must be clickhouse=
          clickhouse=                                 | URL 1 is empty
          clickhouse=http://ch:8123,                  | URL 2 is empty
          clickhouse=ch:8123                          | must begin with http://
          clickhouse=jdbc:clickhouse://ch:8123        | must begin with http://
          clickhouse=http://a:secret@ch:8123          | --store-password-file
          clickhouse=http://a:secret,/#x@ch:8123      | --store-password-file
          clickhouse=http://ch:8123?password=secret   | must end after its port
          clickhouse=http://ch:8123/traces            | --store-database
          clickhouse=http://a:secret                  | no valid host and port
          clickhouse=http://ch:8123 secret            | no valid host and port
          clickhouse=http://ch_1:8123                 | underscore
          clickhouse=http://ch:81230                  | no valid host and port
          clickhouse=http://a:8123,http://ch:9000     | URL 2 has port 9000 of ClickHouse's native
          clickhouse=https://ch:9440                  | 8443
          clickhouse=http://ch:8123,http://CH:8123/   | URL 2 repeats http://ch:8123
          """,
      quoteCharacter = '"')
  void aMistakeIsNamedWithoutThePassword(String text, String advice) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClickHouseUrls.parse(text))
        .withMessageContaining(advice)
        .withMessageNotContaining("secret")
        .withNoCause();
  }

  @Test
  void anyTextGivesServersOrAdvice() {
    Random random = new Random(Long.getLong("test.seed", 36));
    String[] parts = {
      "http://", "https://", "ch", ":", "8123", ",", "/", "?", "#", "[", "]", "%", " ", "é", "."
    };
    int parsed = 0;
    for (int round = 0; round < 20_000; round++) {
      String text =
          random
              .ints(1 + random.nextInt(6), 0, parts.length)
              .mapToObj(i -> parts[i])
              .collect(Collectors.joining("", "clickhouse=http://", ""));
      try {
        assertThat(ClickHouseUrls.parse(text))
            .as(text)
            .allMatch(url -> url.getHost() != null && url.getPath().isEmpty());
        parsed++;
      } catch (IllegalArgumentException e) {
        assertThat(e.getMessage()).as(text).matches("URL \\d .*");
      }
    }
    assertThat(parsed).isPositive();
  }
}
