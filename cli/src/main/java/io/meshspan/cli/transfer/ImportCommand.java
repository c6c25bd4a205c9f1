package io.meshspan.cli.transfer;

import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.FileReport.Kind;
import io.meshspan.backend.file.FileReport.Problem;
import io.meshspan.backend.file.SpanFileReader;
import io.meshspan.backend.file.SpanInFile;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.common.VersionProvider;
import io.meshspan.cli.remote.RemoteOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.PushbackInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan import}: sends the spans of a file to a running backend. */
@Command(
    name = "import",
    header = "Sends the spans of a file to a backend.",
    description = {
      "The file can contain OTLP JSON, as written by \"meshspan export\" and the OpenTelemetry"
          + " Collector's file exporter, or traces from the APIs of Jaeger and Tempo. It can be"
          + " UTF-8 or UTF-16, and gzip-compressed. Metrics and logs are skipped. Reports rejected"
          + " spans with their line and the reason. The exit code is 0 if the file has spans and"
          + " the backend accepted all of them. If the backend cannot take spans, it retries for five minutes."
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class,
    footerHeading = "%nExamples:%n",
    footer = {
      "  meshspan import traces.jsonl",
      "  zstd -dc traces.jsonl.zst | meshspan import -",
      "  meshspan import --endpoint https://backend:4318 --token-file token a.jsonl"
    })
public final class ImportCommand implements Callable<Integer> {
  /** The live diagnosis skips older spans. */
  private static final Duration MAX_LIVE_AGE = Duration.ofMinutes(1);

  private static final String PARQUET_MAGIC = "PAR1";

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

  @Parameters(paramLabel = "FILE", description = "Input file; - for standard input.")
  private String file;

  private boolean hasOldSpans;

  ImportCommand() {}

  @Override
  public Integer call() {
    FileReport report = new FileReport();
    SpanSender sender =
        new SpanSender(remoteOptions.connect(endpoint), report, RetryPolicy.standard(this::print));
    try (PushbackInputStream in = new PushbackInputStream(open(), PARQUET_MAGIC.length())) {
      rejectParquet(in);
      SpanFileReader.forImport()
          .read(
              in,
              span -> {
                hasOldSpans |= isOld(span);
                sender.add(span);
              },
              report);
    } catch (IOException e) {
      throw new UserErrorException("cannot read " + name() + ": " + e.getMessage(), e);
    }
    sender.flush();
    printProblems(report, sender.accepted());
    PrintWriter out = spec.commandLine().getOut();
    // Released wording: scripts have no other way to read the count.
    out.printf("%s taken by %s.%n", count(sender.accepted(), "span"), endpoint);
    for (Problem each : report.problems(Kind.OTHER_SIGNAL)) {
      out.printf("%s with %s skipped.%n", count(each.count(), "document"), each.text());
    }
    if (hasOldSpans && sender.accepted() > 0) {
      out.printf(
          "The live diagnosis skips spans that are older than a minute. To diagnose them, %srun: %s%n",
          file.equals("-") ? "save them to a file and " : "",
          ProgramName.commandLine("findings " + fileInCommand()));
    }
    out.flush();
    return report.isComplete() && sender.accepted() > 0 ? 0 : 1;
  }

  private void rejectParquet(PushbackInputStream in) throws IOException {
    byte[] start = in.readNBytes(PARQUET_MAGIC.length());
    if (Arrays.equals(start, PARQUET_MAGIC.getBytes(StandardCharsets.US_ASCII))) {
      throw new UserErrorException(
          name()
              + " is Parquet, which cannot be imported: export the spans again as JSON ("
              + ProgramName.commandLine("export --format otlp-json")
              + "), or query the file with a tool such as DuckDB");
    }
    in.unread(start);
  }

  private static boolean isOld(SpanInFile span) {
    long endMillis = TimeUnit.NANOSECONDS.toMillis(span.span().getEndTimeUnixNano());
    return System.currentTimeMillis() - endMillis > MAX_LIVE_AGE.toMillis();
  }

  private String fileInCommand() {
    if (file.equals("-")) {
      return "FILE";
    }
    return file.contains(" ") ? '"' + file + '"' : file;
  }

  private void printProblems(FileReport report, long accepted) {
    for (Problem each : report.problems(Kind.WARNING)) {
      print(count(each.count(), "warning"), each);
    }
    for (Problem each : report.problems(Kind.UNKNOWN)) {
      print(count(each.count(), "value") + " skipped", each);
    }
    for (Problem each : report.problems(Kind.REJECTED)) {
      print(count(each.count(), "span") + " rejected", each);
    }
    String rest = accepted > 0 ? " (the rest was not read)" : "";
    report.error().ifPresent(error -> print(name() + ": " + error + rest));
    if (accepted == 0 && report.isComplete()) {
      print(name() + " has no spans; check the export or query that wrote it");
    }
  }

  private void print(String summary, Problem problem) {
    String place = (problem.count() > 1 ? "first at " : "") + problem.place();
    print(summary + ": " + problem.text() + " (" + name() + ", " + place + ")");
  }

  private void print(String problem) {
    PrintWriter err = spec.commandLine().getErr();
    err.println("meshspan: " + problem);
    err.flush();
  }

  private static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  private String name() {
    return file.equals("-") ? "standard input" : file;
  }

  private InputStream open() throws IOException {
    if (file.equals("-")) {
      return System.in;
    }
    Path path = Path.of(file);
    if (!Files.isReadable(path) || Files.isDirectory(path)) {
      throw new UserErrorException(
          "cannot read " + file + ": specify a readable file, or - for standard input");
    }
    return Files.newInputStream(path);
  }
}
