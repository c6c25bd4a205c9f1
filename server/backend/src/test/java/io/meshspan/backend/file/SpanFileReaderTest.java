package io.meshspan.backend.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.meshspan.backend.Client;
import io.meshspan.backend.file.FileReport.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Files as people save them. */
final class SpanFileReaderTest {
  private static final String NO_BREAK = Character.toString(0xA0);
  private static final String SPAN =
      """
      {"traceId": "0af7651916cd43dd8448eb211c80319c", "spanId": "b7ad6b7169203331", \
      "name": "ü\\"%s\\\\", "startTimeUnixNano": "1"}
      """
          .formatted(NO_BREAK);
  private static final String FILE =
      """
      {"resourceSpans": [{"resource": {}, "scopeSpans": [{"scope": {}, "spans": [
      %s]}]}]}
      """
          .formatted(SPAN);

  private final FileReport report = new FileReport();

  private List<SpanInFile> read(byte[] file) throws IOException {
    List<SpanInFile> spans = new ArrayList<>();
    new SpanFileReader(1_000, 1_000).read(new ByteArrayInputStream(file), spans::add, report);
    return spans;
  }

  private List<SpanInFile> read(String text) throws IOException {
    return read(text.getBytes(UTF_8));
  }

  @Test
  void encodingsAndLineEndsChangeNothing() throws IOException {
    List<SpanInFile> clean = read(FILE);
    assertThat(clean.get(0).span().getName()).isEqualTo("ü\"" + NO_BREAK + "\\");
    assertThat(read(Character.toString(0xFEFF) + FILE.replace("\n", "\r\n"))).isEqualTo(clean);
    assertThat(read("[" + FILE + ",]")).isEqualTo(clean);
    assertThat(read(Client.gzip(FILE.getBytes(UTF_16)))).isEqualTo(clean);
    assertThat(report.isComplete()).isTrue();
  }

  @Test
  void spansBeforeTheirScopeAndResourceKeepTheirPlace() throws IOException {
    List<SpanInFile> spans =
        read(
            """
        {"scopeSpans": [{"spans": [
        %s], "scope": {"name": "s"}}, {"spans": [
        %s]}], "resource": {"attributes": [{"key": "k"}]}}
        """
                .formatted(SPAN, SPAN));
    assertThat(spans)
        .extracting(SpanInFile::place)
        .containsExactly("line 2, column 1", "line 4, column 1");
    assertThat(spans).extracting(span -> span.scope().getName()).containsExactly("s", "");
    assertThat(spans).allMatch(span -> span.resource().getAttributesCount() == 1);
  }

  @Test
  void onlySpansThatWaitForTheirScopeAreLimited() throws IOException {
    String many = FILE.replace(SPAN, (SPAN + ",").repeat(20));
    assertThat(read(many)).hasSize(20);
    assertThat(read(many.replace("\"scope\": {},", ""))).isEmpty();
    assertThat(report.error().orElseThrow()).contains("put that field first");
    assertThat(report.problems(Kind.REJECTED)).hasSize(1);
  }

  @Test
  void anUnknownDocumentIsReportedAndTheRestIsRead() throws IOException {
    assertThat(read("{\"error\": 1}\n" + FILE)).hasSize(1);
    assertThat(report.problems(Kind.UNKNOWN))
        .extracting(FileReport.Problem::place)
        .containsExactly("line 1, column 1");
    assertThat(report.isComplete()).isFalse();
  }

  @Test
  void invalidBytesStopTheFile() throws IOException {
    assertThat(read(FILE.getBytes(ISO_8859_1))).isEmpty();
    assertThat(report.error().orElseThrow()).contains("is not UTF-8 text");
  }

  static Stream<Arguments> unreadable() {
    return Stream.of(
        arguments("{\"a\": \"b", "the file ends within an object"),
        arguments("{\"data\": [{},", "the file ends within a list"),
        arguments("INFO: {}", "text that is not JSON"),
        arguments("{\"a\": 1 \"b\": 2} // later", "check the quotes, backslashes, commas"),
        arguments("// note", "remove comments"),
        arguments("```", "text that is not JSON"),
        arguments("<html>", "text that is not JSON"),
        arguments("{“a”: 1}", "check the quotes"),
        arguments("{\"a\": \"b\n}", "check the quotes"),
        arguments("{" + NO_BREAK + "}", "spaces"),
        arguments("7", "expected an object"),
        arguments("{\"batches\": {}}", "expected a list for \"batches\""));
  }

  @ParameterizedTest
  @MethodSource("unreadable")
  void anErrorNamesItsLineAndCauseAndKeepsEarlierSpans(String text, String cause)
      throws IOException {
    assertThat(read(FILE + text)).hasSize(1);
    assertThat(report.error().orElseThrow()).startsWith("line 4, column ").contains(cause);
  }
}
