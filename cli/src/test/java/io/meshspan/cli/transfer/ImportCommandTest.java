package io.meshspan.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class ImportCommandTest {
  private static final Backend BACKEND = Backend.start(BackendConfig.onFreePorts());
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String LINE =
      """
      {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"cart"}}]},\
      "scopeSpans":[{"scope":{"name":"s"},"spans":[{"traceId":"%s","spanId":"b7ad6b7169203331",\
      "parentSpanId":"b7ad6b7169203330","name":"fetch","kind":2,"status":{"code":2,"message":"lost"},\
      "startTimeUnixNano":"1700000000000001000","endTimeUnixNano":"1700000000000003000",\
      "attributes":[{"key":"n","value":{"intValue":"9007199254740993"}}]}]}]}]}
      """
          .formatted(TRACE);

  @TempDir private Path folder;

  @AfterAll
  static void end() {
    BACKEND.close();
  }

  private String run(int exitCode, String content, Path... more) throws IOException {
    String file = Files.writeString(folder.resolve("spans"), content).toString();
    List<String> arguments =
        new ArrayList<>(List.of("--endpoint", "http://localhost:" + BACKEND.otlpHttpPort(), file));
    Stream.of(more).map(Path::toString).forEach(arguments::add);
    StringWriter output = new StringWriter();
    int actual =
        new CommandLine(new ImportCommand())
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(arguments.toArray(String[]::new));
    assertThat(actual).as(output.toString()).isEqualTo(exitCode);
    return output.toString().replace(file, "FILE");
  }

  private static JsonNode get(int port, String path) throws IOException {
    URLConnection request = URI.create("http://localhost:" + port + path).toURL().openConnection();
    try (InputStream in = request.getInputStream()) {
      return new JsonMapper().readTree(in);
    }
  }

  private static String base64(String id) {
    return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(id));
  }

  @ParameterizedTest
  @CsvSource({
    "jaeger, /api/traces/, /data/0",
    "jaeger, /api/v3/traces/, /result/resourceSpans/0",
    "tempo, /api/traces/, /batches/0",
    "tempo, /api/v2/traces/, /trace/resourceSpans/0"
  })
  void responsesOfTheApisAreImportedWithOrWithoutEnvelope(String api, String path, String innermost)
      throws IOException {
    run(0, LINE);
    int port = api.equals("tempo") ? BACKEND.ports().tempo() : BACKEND.queryPort();
    JsonNode part = get(port, path + TRACE);
    for (String step : innermost.split("/", -1)) {
      part = step.isEmpty() ? part : part.at("/" + step);
      String copy = "f%031x".formatted((api + path + step).hashCode());
      run(0, part.toString().replace(TRACE, copy).replace(base64(TRACE), base64(copy)));
      assertThat(get(BACKEND.queryPort(), "/api/v3/traces/" + copy).path("result"))
          .isEqualTo(new JsonMapper().readTree(LINE.replace(TRACE, copy)));
    }
  }

  @Test
  void aResponseForThePageIsRejectedWithTheRouteToUse() throws IOException {
    run(0, LINE);
    assertThat(run(1, get(BACKEND.queryPort(), "/api/meshspan/traces/" + TRACE).toString()))
        .contains("save /api/v3/traces/ID instead");
  }

  @Test
  void otherSignalsAreCountedAndAreNoFailure() throws IOException {
    String others = "{\"resourceMetrics\":[]}\n".repeat(2) + "{\"resource\":{},\"scopeLogs\":[]}\n";
    assertThat(run(0, LINE + others + LINE))
        .contains("2 spans taken", "2 documents with metrics skipped", "1 document with logs");
  }

  @Test
  void rejectedSpansAreReportedWithTheirOwnLine() throws IOException {
    String file =
        LINE
            + LINE.replace("startTime", "other")
            + LINE.replace("fetch", "n".repeat(1 << 20))
            + LINE;
    assertThat(run(1, file))
        .contains(
            "1 span rejected: start time is missing; set startTimeUnixNano to nanoseconds since 1970 (FILE, line 2, ",
            "1 span rejected: span is larger than the limit; use fewer or shorter attributes and events (FILE, line 3, ",
            "2 spans taken");
  }

  @Test
  void theStartOfATruncatedFileIsImported() throws IOException {
    assertThat(run(1, LINE + "{\"resourceSpans\":[{"))
        .contains("FILE: line 2, column 20: the file ends within an object", "1 span taken");
  }

  @Test
  void oldSpansComeWithTheCommandThatDiagnosesThem() throws IOException {
    assertThat(run(0, LINE))
        .contains(
            "live diagnosis skips spans",
            " findings FILE",
            "/traces?from=2023-11-14T22:13:20Z&to=2023-11-14T22:13:21Z");
    assertThat(run(0, LINE.replace("1700000000000", "" + System.currentTimeMillis())))
        .contains("1 span taken")
        .doesNotContain("diagnosis");
  }

  @Test
  void zipkinsFragmentsAreMergedAcrossArguments() throws IOException {
    Path late = Files.createDirectory(folder.resolve("late"));
    Files.writeString(
        late.resolve("a.json"),
        """
        [{"traceId":"abc","id":"1","tags":{"error":"lost"}}]""");

    assertThat(
            run(
                0,
                """
        [[{"traceId":"abc","id":"1","name":"get","timestamp":1700000000000000,"duration":5}]]""",
                late))
        .contains("1 span taken");
    assertThat(get(BACKEND.queryPort(), "/api/v3/traces/%032x".formatted(0xabc)).toString())
        .contains("lost", "1700000000000005000");
  }

  @Test
  void parquetIsNamedWithWhatToDo() throws IOException {
    assertThat(run(1, "PAR1\u0015\u0004\0"))
        .contains("FILE is Parquet, which cannot be imported", "export --format otlp-json");
  }

  @Test
  void aFileWithoutSpansIsAFailure() throws IOException {
    assertThat(run(1, "")).contains("the file is empty");
    assertThat(run(1, " \r\n")).contains("the file is empty");
    assertThat(run(1, "{\"data\":[]}")).contains("FILE has no spans");
  }
}
