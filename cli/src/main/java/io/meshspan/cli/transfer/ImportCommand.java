package io.meshspan.cli.transfer;

import static io.meshspan.cli.input.SpanInputs.count;
import static java.util.stream.Collectors.joining;

import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.SpanFileSet;
import io.meshspan.backend.file.SpanInFile;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.input.SpanInputs;
import io.meshspan.cli.remote.RemoteOptions;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan import}: sends the spans of files and folders to a running backend. */
@Command(
    name = "import",
    header = "Sends the spans of files and folders to a backend.",
    description = {
      "Reads OTLP, as written by \"meshspan export\" and the OpenTelemetry Collector's file exporter,"
          + " and the traces of Jaeger, Zipkin and Tempo. A file can be JSON, protobuf or Thrift, and"
          + " gzip-compressed. Folders are read recursively; their other files are named and skipped."
          + " Metrics and logs are skipped. Reports rejected spans with their line and the reason."
          + " The exit code is 0 if there are spans and the backend accepted all of them."
          + " If the backend cannot take spans, it retries for five minutes."
    },
    footer = {
      "  meshspan import traces.jsonl",
      "  meshspan import zipkin.json.gz exports/",
      "  zstd -dc traces.jsonl.zst | meshspan import -",
      "  meshspan import --endpoint https://backend:4318 --token-file token a.jsonl"
    })
public final class ImportCommand implements Callable<Integer> {
  /** The live diagnosis skips older spans. */
  private static final Duration MAX_LIVE_AGE = Duration.ofMinutes(1);

  @Spec private CommandSpec spec;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      defaultValue = "http://localhost:4318",
      description = {
        "Address of the backend for OTLP over HTTP",
        "(default: http://localhost:4318)."
      })
  private URI endpoint;

  @Mixin private RemoteOptions remoteOptions;

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "Files or folders; - for standard input.")
  private List<Path> files;

  /** Of the spans, in milliseconds since 1970. */
  private final LongSummaryStatistics starts = new LongSummaryStatistics();

  private boolean hasOldSpans;

  ImportCommand() {}

  @Override
  public Integer call() {
    FileReport report = new FileReport();
    SpanSender sender =
        new SpanSender(remoteOptions.connect(endpoint), report, RetryPolicy.standard(this::print));
    SpanInputs inputs = new SpanInputs(this::print);
    inputs.read(
        files,
        SpanFileSet.forImport(
            span -> {
              hasOldSpans |= isOld(span);
              starts.accept(TimeUnit.NANOSECONDS.toMillis(span.span().getStartTimeUnixNano()));
              sender.add(span);
            },
            report));
    sender.flush();
    inputs.print(report);
    PrintWriter out = spec.commandLine().getOut();
    // Released wording: scripts have no other way to read the count.
    out.printf("%s taken by %s.%n", count(sender.accepted(), "span"), endpoint);
    inputs
        .otherSignals()
        .forEach(
            (signal, documents) ->
                out.printf("%s with %s skipped.%n", count(documents, "document"), signal));
    if (hasOldSpans && sender.accepted() > 0) {
      out.printf(
          "See them in the web UI: %s/traces?from=%s&to=%s%n",
          endpoint.getPort() == 4318
              ? endpoint.getScheme() + "://" + endpoint.getHost() + ":16686"
              : "",
          Instant.ofEpochSecond(starts.getMin() / 1_000),
          Instant.ofEpochSecond(starts.getMax() / 1_000 + 1));
      out.printf(
          "The live diagnosis skips spans that are older than a minute. To diagnose them, %srun: %s%n",
          files.contains(SpanInputs.STANDARD_INPUT) ? "save them to a file and " : "",
          ProgramName.commandLine(
              "findings " + files.stream().map(ImportCommand::argument).collect(joining(" "))));
    }
    return inputs.isComplete() && sender.accepted() > 0 ? 0 : 1;
  }

  private static boolean isOld(SpanInFile span) {
    long endMillis = TimeUnit.NANOSECONDS.toMillis(span.span().getEndTimeUnixNano());
    return System.currentTimeMillis() - endMillis > MAX_LIVE_AGE.toMillis();
  }

  private static String argument(Path file) {
    String name = file.equals(SpanInputs.STANDARD_INPUT) ? "FILE" : file.toString();
    return name.contains(" ") ? '"' + name + '"' : name;
  }

  private void print(String problem) {
    spec.commandLine().getErr().println("meshspan: " + problem);
  }
}
