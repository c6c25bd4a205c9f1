package io.meshspan.cli.transfer;

import io.meshspan.cli.common.BackendPort;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.findings.SinceConverter;
import io.meshspan.cli.remote.QueryOptions;
import io.meshspan.cli.remote.RemoteBackend;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan export}: saves traces of a running backend to a file. */
@Command(
    name = "export",
    header = "Saves traces of a backend to a file.",
    description = {
      "Saves the traces given with --trace, or all of a time range, newest first. OTLP JSON,"
          + " with a trace on each line, is complete. Jaeger JSON is for tools that read it."
          + " \"meshspan import\" reads both. Parquet has a row for each span, for DuckDB, pandas"
          + " or ClickHouse."
    },
    footer = {
      "  meshspan export traces.jsonl",
      "  meshspan export --service node-1 --since 24h --limit 100 traces.jsonl",
      "  meshspan export --trace 4bf92f3577b34da6a3ce929d0e0e4736 trace.jsonl",
      "  meshspan export --since 24h --format parquet spans.parquet",
      "  meshspan export - | gzip > traces.jsonl.gz",
      "  meshspan export --all - | meshspan import --endpoint http://other:4318 -"
    })
public final class ExportCommand implements Callable<Integer> {
  private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

  @Spec private CommandSpec spec;

  @Mixin private QueryOptions query;

  @Option(
      names = "--trace",
      paramLabel = "ID",
      description = "Trace id in hexadecimal; repeatable.")
  private List<String> traces = new ArrayList<>();

  @Option(
      names = "--service",
      paramLabel = "NAME",
      description = "Only traces with a span of this service (default: all).")
  private String service;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description =
          "The start of the range: a duration before now such as 90s, 5m or 7d, or a time such as"
              + " 02:10 (default: an hour before its end).")
  private Instant since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description =
          "The end of the range: a duration before now, or a time such as 02:10 or"
              + " 2030-01-31T02:10Z (default: now).")
  private Instant until;

  @Option(names = "--all", description = "All stored traces, whatever their time.")
  private boolean isAll;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of traces (default: all).")
  private Integer limit;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "otlp-json",
      converter = ExportFormat.Converter.class,
      description = "otlp-json, jaeger-json or parquet (default: otlp-json).")
  private ExportFormat format;

  @Parameters(paramLabel = "FILE", description = "Output file; - for standard output.")
  private String file;

  private final List<String> missing = new ArrayList<>();
  private long written;

  ExportCommand() {}

  @Override
  public Integer call() {
    checkOptions();
    RemoteBackend backend = query.connect();
    try (AtomicFile output = AtomicFile.begin(file)) {
      try (TraceFile out =
          format.open(
              new ExportProgress(output.out(), spec.commandLine().getErr(), System::nanoTime))) {
        writeAll(backend, out);
        out.finish();
      }
      output.finish();
    } catch (IOException e) {
      throw new UserErrorException("cannot write " + file + ": " + e.getMessage(), e);
    }
    return report();
  }

  private void writeAll(RemoteBackend backend, TraceFile out) throws IOException {
    if (!traces.isEmpty()) {
      traces.stream().distinct().forEach(id -> write(id, backend, out));
      return;
    }
    ExportSelection selection = selection();
    Optional<ExportStream> opened =
        format.isStreamed() ? ExportStream.open(backend, selection) : Optional.empty();
    if (opened.isEmpty()) {
      TraceIdSearch.run(selection, backend, id -> write(id, backend, out) < selection.limit());
      return;
    }
    try (ExportStream stream = opened.get()) {
      // A reader of files takes an empty one for a mistake.
      if (!out.addLines(stream) && stream.traces() > 0) {
        throw new UserErrorException(
            backend + " sent a trace that cannot be converted: use --format otlp-json");
      }
      written = stream.traces();
    }
  }

  private ExportSelection selection() {
    Instant now = Instant.now();
    Instant from = since != null ? since : (until == null ? now : until).minus(Duration.ofHours(1));
    return new ExportSelection(
        isAll || from.isBefore(Instant.EPOCH) ? Instant.EPOCH : from,
        isAll
            ? Instant.EPOCH.plusNanos(Long.MAX_VALUE)
            : until == null ? now.plus(MAX_CLOCK_SKEW) : until,
        Optional.ofNullable(service),
        limit == null ? Integer.MAX_VALUE : limit);
  }

  private void checkOptions() {
    if (limit != null && limit < 1) {
      throw invalid("--limit: must be at least 1, not " + limit);
    }
    for (String id : traces) {
      if (!id.matches("[0-9a-fA-F]{1,32}")) {
        throw invalid("--trace: \"" + id + "\" is not a trace id: up to 32 hexadecimal digits");
      }
    }
    if (isAll && (!traces.isEmpty() || since != null || until != null)) {
      throw invalid("--all cannot be combined with --since, --until and --trace");
    }
    if (since != null && until != null && !since.isBefore(until)) {
      throw invalid("--since must be before --until");
    }
    if (!traces.isEmpty() && (service != null || limit != null)) {
      throw invalid("--trace cannot be combined with --service and --limit");
    }
  }

  private ParameterException invalid(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** Writes a trace if the backend has it. Returns the number of traces written so far. */
  private long write(String id, RemoteBackend backend, TraceFile out) {
    HttpResponse<InputStream> response = backend.get(format.path() + id + "?raw=true");
    try (InputStream body = response.body()) {
      StoreErrors.check(backend, response, body);
      if (response.statusCode() == 404) {
        missing.add(id);
        return written;
      }
      if (response.statusCode() != 200 || !out.add(body)) {
        throw BackendPort.WEB_UI.mismatch(
            backend + " does not return traces (status " + response.statusCode() + ")");
      }
      return ++written;
    } catch (IOException e) {
      throw new UserErrorException("cannot copy trace " + id + ": " + e.getMessage(), e);
    }
  }

  private int report() {
    PrintWriter err = spec.commandLine().getErr();
    missing.forEach(
        id -> err.println("meshspan: trace " + id + " not found: deleted, or never received"));
    if (!file.equals("-")) {
      PrintWriter out = spec.commandLine().getOut();
      out.printf("%d %s written to %s.%n", written, written == 1 ? "trace" : "traces", file);
    }
    return missing.isEmpty() ? 0 : 1;
  }
}
