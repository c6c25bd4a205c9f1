package io.meshspan.log.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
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
    for (String mark : List.of("", "\ufeff")) {
      byte[] bytes = (mark + TEXT).getBytes(charset);
      assertThat(read(bytes)).isEqualTo(TEXT);
      assertThat(read(gzip(bytes))).isEqualTo(TEXT);
      assertThat(TextFile.toUtf8(bytes)).isEqualTo(TEXT.getBytes(UTF_8));
    }
  }

  @Test
  void joinedFilesAreReadToTheEnd() throws IOException {
    byte[] one = gzip("\ufeffline\n".getBytes(UTF_8));
    assertThat(read(ByteBuffer.allocate(2 * one.length).put(one).put(one).array()))
        .isEqualTo("line\nline\n");
  }

  @Test
  void textBeforeAnInvalidByteIsReturned() {
    StringWriter text = new StringWriter();
    byte[] bytes = "one\nKöln".getBytes(ISO_8859_1);
    assertThatThrownBy(() -> TextFile.open(new ByteArrayInputStream(bytes)).transferTo(text))
        .hasMessage("line 2 is not UTF-8 text; save the file as UTF-8");
    assertThat(text).hasToString("one\nK");
  }

  @ParameterizedTest
  @CsvSource({
    "504b0304, zip archive",
    "28b52ffd, zstd",
    "fffe0000, UTF-32",
    "30820102, binary",
    "1f8b08, cut off"
  })
  void otherContentIsNamed(String hex, String cause) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    assertThatThrownBy(() -> read(bytes))
        .isInstanceOf(NotTextException.class)
        .hasMessageContaining(cause);
    assertThat(TextFile.toUtf8(bytes)).isEqualTo(bytes);
  }

  @Test
  void aNulInValidTextIsNamed() {
    assertThatThrownBy(() -> read((TEXT + "end\0").getBytes(UTF_8)))
        .hasMessageStartingWith("line 2001 has a NUL character");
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
  void settingsFromATerminalLoseTheirColourCodes() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "\033[1;32mnodes\033[m = [3m");
    assertThat(TextFile.readSettings(file)).isEqualTo("nodes = [3m");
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
