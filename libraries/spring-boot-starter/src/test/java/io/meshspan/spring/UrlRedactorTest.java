package io.meshspan.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlRedactorTest {
  private static final long SEED = Long.getLong("test.seed", 20_261_226L);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "X-Amz-Signature",
        "X-Amz-Credential",
        "X-Amz-Security-Token",
        "AWSAccessKeyId",
        "Signature",
        "sig",
        "X-Goog-Signature",
        "X-Goog-Credential",
        "x-amz-signature",
        "SIG",
        "%73ig",
        "access_token",
        "client_secret",
        "api-key",
        "user[password]"
      })
  void theValueOfASecretParameterIsRedacted(String name) {
    assertThat(UrlRedactor.redact("https://h/p?color=blue&" + name + "=a%2Fb=;c&size=2#top"))
        .isEqualTo("https://h/p?color=blue&" + name + "=REDACTED&size=2#top");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://ann:pw@h:8443/a@b?c=d@e         | https://REDACTED:REDACTED@h:8443/a@b?c=d@e
          https://token@h                         | https://REDACTED:REDACTED@h
          HTTP://ann:p@w@[::1]/                   | HTTP://REDACTED:REDACTED@[::1]/
          //ann:pw@h/                             | //REDACTED:REDACTED@h/
          http://ann:p/w?x#y@h/a                  | http://REDACTED:REDACTED@h/a
          at index 7: http://ann:p w@h/a          | at index 7: http://REDACTED:REDACTED@h/a
          redis://:pw@h:6379/0                    | redis://REDACTED:REDACTED@h:6379/0
          /echo?sig=1&sig=2                       | /echo?sig=REDACTED&sig=REDACTED
          /cart;jsessionid=1A2B                   | /cart;jsessionid=REDACTED
          http://h/#access_token=1&state=2        | http://h/#access_token=REDACTED&state=2
          http://h/?q=a b&p=100%&sig=1            | http://h/?q=a b&p=100%&sig=REDACTED
          http://h/?to=http://ann:pw@g/?sig=1     | http://h/?to=http://REDACTED:REDACTED@g/?sig=REDACTED
          http://h/?to=%2Fa%3Fsig%3D1&b=2         | http://h/?to=REDACTED&b=2
          GET for "http://ann:pw@h?sig=1": failed | GET for "http://REDACTED:REDACTED@h?sig=REDACTED": failed
          jdbc:postgresql://h/d?user=a&password=b | jdbc:postgresql://h/d?user=a&password=REDACTED
          jdbc:sqlserver://h;password={a;b c};x=1 | jdbc:sqlserver://h;password=REDACTED;x=1
          jdbc:h2:mem:shop;PASSWORD=a&b;MODE=x    | jdbc:h2:mem:shop;PASSWORD=REDACTED;MODE=x
          jdbc:db2://h:1/d:password=a;user=b;     | jdbc:db2://h:1/d:password=REDACTED;user=b;
          jdbc:oracle:thin:ann/pw@//h:1521/d      | jdbc:oracle:thin:REDACTED/REDACTED@//h:1521/d
          """)
  void secretsAreRedactedInEveryFormOfUrl(String url, String redacted) {
    assertThat(UrlRedactor.redact(url)).isEqualTo(redacted);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://h:8443/@scope/a?design=1&monkey=2&mail=a@b&sig=&to=%2Fa%3Fb%3D1#c",
        "http://[::1]:80/a@b",
        "http://{host}:{port}/a@b",
        "jdbc:oracle:thin:@//h:1521/d",
        "update users set password=? where key=?",
        "Entry(key=a;token=b) of ann@example.org",
        "http://h/\n\tat Entry(key=a)"
      })
  void otherTextStays(String text) {
    assertThat(UrlRedactor.redact(text)).isEqualTo(text);
  }

  @Test
  void noSurroundingTextKeepsASecret() {
    Random random = new Random(SEED);
    List<String> urls = List.of("http://ann:HIDDEN@h/", "/a?sig=HIDDEN", "http://h?a=b&key=HIDDEN");
    for (int round = 0; round < 20_000; round++) {
      String text =
          noise(random) + "\n" + urls.get(random.nextInt(urls.size())) + " " + noise(random);
      assertThat(UrlRedactor.redact(text)).as("seed %d: %s", SEED, text).doesNotContain("HIDDEN");
      String noise = noise(random);
      assertThat(UrlRedactor.redact(noise + "?sig=HIDDEN"))
          .as("seed %d: %s", SEED, noise)
          .doesNotContain("HIDDEN");
    }
  }

  private static String noise(Random random) {
    List<String> parts =
        List.of(
            "://",
            "//",
            "/",
            ":",
            "@",
            "?",
            "&",
            "#",
            ";",
            "=",
            "%",
            "%25",
            "%3F",
            "{",
            "}",
            "[",
            " ",
            "\"",
            "sig",
            "a",
            "80",
            "jdbc:",
            "jdbc:oracle:",
            "é");
    StringBuilder noise = new StringBuilder();
    for (int count = random.nextInt(12); count > 0; count--) {
      noise.append(parts.get(random.nextInt(parts.size())));
    }
    return noise.toString();
  }
}
