package io.meshspan.log.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TextFileTest {
  private static final String TEXT = "city = Köln 😀\r\n".repeat(2_000);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void everyEncodingGivesTheSameText(String charset) throws IOException {
    byte[] bytes = ("\ufeff" + TEXT).getBytes(charset);
    assertThat(read(bytes)).isEqualTo(TEXT);
    assertThat(read(gzip(bytes))).isEqualTo(TEXT);
  }

  @Test
  void joinedGzipFilesAreReadToTheEndFromAPipe() throws IOException {
    byte[] one = gzip("line\n".getBytes(UTF_8));
    StringWriter text = new StringWriter();
    TextFile.stream(
        new SequenceInputStream(new ByteArrayInputStream(one), new ByteArrayInputStream(one)),
        reader -> reader.transferTo(text));
    assertThat(text).hasToString("line\nline\n");
  }

  @ParameterizedTest
  @CsvSource({
    "4bf66c6e, not UTF-8", // Latin-1
    "4bc3, not UTF-8", // cut within a character
    "61006200, not UTF-8", // UTF-16 without a byte order mark
    "fffe610062, not UTF-8",
    "fffe000061000000, not UTF-8", // UTF-32
    "28b52ffd, unpack it", // zstd
    "1f8b08, cut off"
  })
  void otherContentIsRefused(String hex, String cause) {
    assertThatThrownBy(() -> read(HexFormat.of().parseHex(hex)))
        .isInstanceOf(NotTextException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void everySupplementaryCharacterIsValid() throws IOException {
    StringBuilder text = new StringBuilder("x");
    for (int codePoint = 0x10000; codePoint <= Character.MAX_CODE_POINT; codePoint++) {
      text.appendCodePoint(codePoint);
    }
    assertThat(read(text.toString().getBytes(UTF_8))).isEqualTo(text.toString());
  }

  @Test
  void spacesAreNotRewritten() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "note: 5\u00a0km");
    assertThat(TextFile.readSettings(file)).isEqualTo("note: 5\u00a0km");
  }

  private String read(byte[] bytes) throws IOException {
    return TextFile.read(Files.write(folder.resolve("file"), bytes));
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    }
    return compressed.toByteArray();
  }
}
