package io.meshspan.sdk.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties of the parser, over responses that are generated from {@code -Dtest.seed}. */
final class Http1ResponseTest {
  private static final int ROUNDS = 500;
  private static final int LIMIT = 1_000;
  private static final String OK = "HTTP/1.1 200 OK\r\n";

  private final Random random = new Random(Long.getLong("test.seed", 20_261_127L));

  private enum Framing {
    LENGTH,
    CHUNKS,
    CLOSE
  }

  @Test
  void everyFramingGivesTheBodyBack() throws IOException {
    for (int i = 0; i < ROUNDS; i++) {
      byte[] body = randomBody();
      Framing framing = any(Framing.values());
      Http1Response response = parse(encode(body, framing, random.nextBoolean()));

      assertThat(response.status()).isEqualTo(200);
      assertThat(response.header("Link")).as("of an interim response").isNull();
      assertThat(response.readBody(LIMIT)).isEqualTo(body);
      assertThat(response.keepsAlive()).isEqualTo(framing != Framing.CLOSE);
    }
  }

  @Test
  void aTruncatedResponseFails() throws IOException {
    for (int i = 0; i < ROUNDS; i++) {
      String whole = encode(randomBody(), any(Framing.LENGTH, Framing.CHUNKS), false);
      String part = whole.substring(0, random.nextInt(whole.length()));

      assertThatThrownBy(() -> parse(part).readBody(LIMIT)).isInstanceOf(EOFException.class);
    }
  }

  @Test
  void aDamagedResponseThrowsOnlyIoExceptions() throws IOException {
    for (int i = 0; i < ROUNDS; i++) {
      char[] text = encode(randomBody(), any(Framing.values()), random.nextBoolean()).toCharArray();
      for (int changes = 0; changes < 3; changes++) {
        text[random.nextInt(text.length)] = any('\n', '-', ':', ';', ' ', '9', 'f', '\0');
      }

      Throwable thrown = catchThrowable(() -> parse(new String(text)).readBody(LIMIT));

      assertThat(thrown).matches(it -> it == null || it instanceof IOException);
    }
  }

  @Test
  void anOversizedBodyIsCutOff() throws IOException {
    for (Framing framing : Framing.values()) {
      Http1Response plain = parse(encode(new byte[LIMIT + 1], framing, false));

      assertThat(plain.readBody(LIMIT)).hasSize(LIMIT);
      assertThat(plain.keepsAlive()).isFalse();
      assertThat(parse(encode(new byte[100 * LIMIT], framing, true)).readBody(LIMIT))
          .hasSize(LIMIT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "a: b\r\n", "\r\nHTTP/1.1 100 Continue\r\n"})
  void endlessHeadersFail(String repeated) {
    assertThatThrownBy(() -> parse("HTTP/1.1 100 Continue\r\n" + repeated.repeat(300_000)))
        .isInstanceOf(ProtocolException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Connection: Close\r\n\r\n", "\r\nsurplus"})
  void aRequestToCloseOrSurplusBytesEndTheConnection(String rest) throws IOException {
    Http1Response response = parse("HTTP/1.1 204\r\n" + rest);

    assertThat(response.readBody(LIMIT)).isEmpty();
    assertThat(response.keepsAlive()).isFalse();
  }

  private static Http1Response parse(String text) throws IOException {
    return new Http1Response(new ByteArrayInputStream(text.getBytes(ISO_8859_1)));
  }

  private byte[] randomBody() {
    byte[] body = new byte[any(0, 1, random.nextInt(300))];
    random.nextBytes(body);
    return body;
  }

  private String encode(byte[] body, Framing framing, boolean isGzip) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = isGzip ? new GZIPOutputStream(bytes) : bytes) {
      out.write(body);
    }
    String content = bytes.toString(ISO_8859_1);
    String head =
        "HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\n".repeat(random.nextInt(3))
            + any(OK, "HTTP/1.1 200\n", "HTTP/1.0 200 \r\n")
            + (isGzip ? "Content-Encoding: gzip\r\n" : "");
    return switch (framing) {
      case LENGTH ->
          head
              + any("Content-Length: ", "content-length:")
              + content.length()
              + "\r\n\r\n"
              + content;
      case CHUNKS -> head + "Transfer-Encoding: Chunked\r\n\r\n" + chunks(content);
      case CLOSE -> head + "\r\n" + content;
    };
  }

  private String chunks(String content) {
    if (content.isEmpty()) {
      return any("0\r\n\r\n", "000\r\nTrailer: x\r\n\r\n");
    }
    int size = 1 + random.nextInt(content.length());
    return Integer.toHexString(size)
        + any("\r\n", " ;a=b\r\n")
        + content.substring(0, size)
        + "\r\n"
        + chunks(content.substring(size));
  }

  @SafeVarargs
  private <T> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
