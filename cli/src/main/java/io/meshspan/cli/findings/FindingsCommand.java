package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.SpanFileReader;
import io.meshspan.cli.command.UserErrorException;
import io.meshspan.cli.command.VersionProvider;
import io.meshspan.cli.remote.QueryOptions;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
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

/** {@code meshspan findings}: prints what the diagnosis has found. */
@Command(
    name = "findings",
    header = "Says what is wrong, where and since when.",
    description = {
      "Prints the incidents of a running backend, or finds those in JSON files of spans, such as"
          + " \"meshspan export\" writes. Export all services: nodes are compared with their peers."
          + " Consequences are indented below their cause. Findings do not change the exit code."
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class,
    footerHeading = "%nExamples:%n",
    footer = {
      "  meshspan findings",
      "  meshspan findings --watch          prints findings as they begin and end",
      "  meshspan findings --json yesterday.jsonl"
    })
public final class FindingsCommand implements Callable<Integer> {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PATH = "/api/meshspan/findings";
  private static final String EVENT = "data: ";

  @Spec private CommandSpec spec;

  @Mixin private QueryOptions query;

  @Option(
      names = "--watch",
      description = "Prints the open findings, then each change, until Ctrl-C.")
  private boolean isWatching;

  @Option(
      names = "--json",
      description = "Prints a list in JSON; with --watch, one finding a line.")
  private boolean isJson;

  @Parameters(paramLabel = "FILE", description = "Files of spans to diagnose, without a backend.")
  private List<Path> files = List.of();

  private boolean isComplete = true;

  FindingsCommand() {}

  @Override
  public Integer call() {
    if (isWatching && !files.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "--watch needs a backend; leave out the files");
    }
    PrintWriter out = spec.commandLine().getOut();
    FindingText text =
        new FindingText(
            Clock.system(ZoneId.systemDefault()),
            files.isEmpty() ? Optional.of(query.endpoint()) : Optional.empty());
    if (isWatching) {
      watch(text, out);
    } else {
      List<Finding> findings = files.isEmpty() ? ofBackend() : ofFiles();
      out.println(isJson ? FindingJson.write(findings).toPrettyString() : text.ofAll(findings));
      out.flush();
    }
    return isComplete ? 0 : 1;
  }

  private List<Finding> ofBackend() {
    try (InputStream body = get(PATH)) {
      JsonNode json = JSON.readTree(body);
      if (json.path("forming").asBoolean() && !isJson) {
        spec.commandLine()
            .getOut()
            .printf("The mesh is forming; nodes heard so far: %d.%n", json.path("nodes").asInt());
      }
      return json.required("findings").valueStream().map(FindingJson::read).toList();
    } catch (IOException | IllegalArgumentException e) {
      throw noFindings();
    }
  }

  private void watch(FindingText text, PrintWriter out) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(get(PATH + "/stream"), StandardCharsets.UTF_8))) {
      if (!isJson) {
        out.println("Watching " + query.endpoint() + ". Press Ctrl-C to stop.");
        out.flush();
      }
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(EVENT)) {
          String json = line.substring(EVENT.length());
          out.println(isJson ? json : text.of(FindingJson.read(JSON.readTree(json))));
          if (out.checkError()) { // also flushes
            return; // the reader of the pipe has ended
          }
        }
      }
    } catch (IOException e) {
      // reported like an orderly end
    }
    throw new UserErrorException(
        query.endpoint()
            + " has ended the connection; start the command again once the backend runs");
  }

  private InputStream get(String path) throws IOException {
    HttpResponse<InputStream> response = query.connect().get(path);
    if (response.statusCode() != 200) {
      response.body().close();
      throw noFindings();
    }
    return response.body();
  }

  private UserErrorException noFindings() {
    return new UserErrorException(
        query.endpoint()
            + " does not return findings: specify the address of the backend's page with --endpoint, such as http://localhost:16686");
  }

  private List<Finding> ofFiles() {
    try {
      Replay replay = new Replay(DiagnosisSettings.DEFAULTS);
      files.forEach(file -> read(file, replay));
      if (replay.size() == 0) {
        throw new UserErrorException(
            "there are no spans to diagnose; export them as otlp-json or jaeger-json");
      }
      return replay.run();
    } catch (OutOfMemoryError e) {
      throw new UserErrorException(
          "the spans do not fit the heap: export a shorter time, or set JAVA_TOOL_OPTIONS=-Xmx4g");
    }
  }

  private void read(Path file, Replay replay) {
    FileReport report = new FileReport();
    try (InputStream in = Files.newInputStream(file)) {
      SpanFileReader.forExport().replay(in, replay, report);
    } catch (IOException e) {
      throw new UserErrorException("cannot read " + file + ": specify a readable file of spans", e);
    }
    PrintWriter err = spec.commandLine().getErr();
    for (FileReport.Kind kind : List.of(FileReport.Kind.REJECTED, FileReport.Kind.UNKNOWN)) {
      for (FileReport.Problem each : report.problems(kind)) {
        err.printf(
            "meshspan: %d skipped: %s (%s, %s)%n", each.count(), each.text(), file, each.place());
      }
    }
    report.error().ifPresent(error -> err.println("meshspan: " + file + ": " + error));
    err.flush();
    isComplete &= report.isComplete();
  }
}
