package io.meshspan.cli.transfer;

import static io.meshspan.cli.transfer.ScriptedServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpHandler;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports of whole time ranges: complete, or a failure that leaves no file. */
final class ExportCommandTest {
  /** More than a search returns. */
  private static final int TRACES = 1_600;

  @TempDir Path folder;

  private static String line(int id, Instant start) {
    return "{'resourceSpans':[{'resource':{},'scopeSpans':[{'scope':{},'spans':[{'traceId':'%032x','spanId':'%016x','name':'a\\nb','startTimeUnixNano':'%d000000000','endTimeUnixNano':'%d000000001'}]}]}]}\n"
        .formatted(id, id, start.getEpochSecond(), start.getEpochSecond())
        .replace('\'', '"');
  }

  private CommandOutput export(String url, String... options) {
    return CommandOutput.of(
        Stream.concat(Stream.of("export", "--endpoint", url, file().toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private Path file() {
    return folder.resolve("out");
  }

  @Test
  @Tag("slow")
  void allHasTracesOfAnyTimeInEveryFormat() throws IOException {
    Instant now = Instant.now();
    StringBuilder lines = new StringBuilder(line(1, Instant.ofEpochSecond(1)));
    lines.append(line(2, now.plus(Duration.ofDays(400))));
    for (int id = 3; id <= TRACES; id++) {
      lines.append(line(id, now.minus(Duration.ofDays(3)).minusSeconds(id)));
    }
    Path in = Files.writeString(folder.resolve("in"), lines);
    try (Backend backend = Backend.start(BackendConfig.onFreePorts())) {
      String page = "http://localhost:" + backend.queryPort();
      assertThat(export(page, "--all", "--format", "parquet").text()).startsWith("0 traces");
      CommandOutput.of(
          "import", "--endpoint", "http://localhost:" + backend.otlpHttpPort(), in.toString());

      assertThat(export(page, "--all").text()).startsWith(TRACES + " traces");
      assertThat(Files.readAllLines(file())).hasSize(TRACES).doesNotHaveDuplicates();
      assertThat(export(page, "--all", "--format", "parquet").text())
          .startsWith(TRACES + " traces");
      assertThat(export(page, "--all", "--format", "jaeger-json").text())
          .startsWith(TRACES + " traces");
      assertThat(new JsonMapper().readTree(file().toFile()).path("data")).hasSize(TRACES);
      assertThat(export(page, "--since", "4d").text()).startsWith(TRACES - 2 + " traces");
      assertThat(export(page, "--since", "999999d", "--until", "4d").text()).startsWith("1 trace ");
      assertThat(export(page, "--since", "999999d").text()).startsWith(TRACES - 1 + " traces");
    }
  }

  @Test
  void aBackendWithoutTheRouteIsAskedForEachTrace() throws IOException {
    String line = line(7, Instant.now());
    try (ScriptedServer jaeger =
        new ScriptedServer(
            respond(404, new byte[0]),
            respond(200, "{\"summaries\":[{\"traceId\":\"7\"}]}".getBytes(UTF_8)),
            respond(200, ("{\"result\":" + line + "}").getBytes(UTF_8)))) {
      assertThat(export(jaeger.url()).exitCode()).isZero();
      assertThat(file()).hasContent(line);
    }
  }

  @Test
  void aStreamThatBreaksOffIsAFailure() throws IOException {
    HttpHandler breaksOff =
        exchange -> {
          exchange.getResponseHeaders().add("content-type", "application/jsonl");
          respond(200, line(7, Instant.now()).getBytes(UTF_8)).handle(exchange);
          exchange.getResponseBody().flush();
          ScriptedServer.disconnect().handle(exchange);
        };
    try (ScriptedServer backend = new ScriptedServer(breaksOff)) {
      for (String format : List.of("otlp-json", "parquet")) {
        CommandOutput output = export(backend.url(), "--format", format);
        assertThat(output.exitCode()).isOne();
        assertThat(output.err()).contains("the export is incomplete");
        assertThat(file()).doesNotExist();
      }
    }
  }

  @Test
  void aTraceThatMayLackAShardIsNotWritten() throws IOException {
    HttpHandler partial =
        exchange -> {
          exchange.getResponseHeaders().add("meshspan-warning", "partial; ch-2 is down.");
          respond(200, line(7, Instant.now()).getBytes(UTF_8)).handle(exchange);
        };
    try (ScriptedServer backend = new ScriptedServer(partial)) {
      assertThat(export(backend.url(), "--trace", "7").err())
          .contains("export again later: ch-2 is down.");
      assertThat(file()).doesNotExist();
    }
  }
}
