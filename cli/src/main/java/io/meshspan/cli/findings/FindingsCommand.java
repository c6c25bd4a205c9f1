package io.meshspan.cli.findings;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.family.Families;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.family.FamiliesOption;
import io.meshspan.cli.findings.FindingText.Detail;
import io.meshspan.cli.input.BackgroundRead;
import io.meshspan.cli.remote.QueryOptions;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.summary.SummaryJson;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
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

/** {@code meshspan findings}: prints what the diagnosis has found, and what it has not watched. */
@Command(
    name = "findings",
    header = "Says what is wrong, where and since when.",
    description = {
      "Prints the incidents of a running backend, or finds those in files of spans, such as"
          + " \"meshspan export\" writes. Export all services: nodes are compared with their peers."
          + " Open incidents come first, each with its root cause, impact, next step and link. A resolved one has one line. The last lines say what was not watched."
          + " Findings change the exit code only with --expect or --expect-no; that of \"meshspan status\" says whether all is OK."
    },
    footer = {
      "  meshspan findings",
      "  meshspan findings --since 02:00 --verbose",
      "  meshspan findings --watch          prints findings as they begin and end",
      "  meshspan findings --cluster production/eu",
      "  meshspan findings --json yesterday.jsonl",
      "  meshspan findings --diagnosis-settings my.yaml --expect my-rule fault.jsonl"
    })
public final class FindingsCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private QueryOptions query;

  @Mixin private SettingsOption settings;
  @Mixin private FamiliesOption families;
  @Mixin private Expectations expectations;

  @Option(
      names = "--watch",
      description =
          "Prints the open findings, then each change, until Ctrl-C. Reconnects by itself.")
  private boolean isWatching;

  @Option(
      names = "--json",
      description =
          "Prints a list in JSON; with --watch, one finding a line. What was not watched goes to"
              + " standard error.")
  private boolean isJson;

  @Option(names = "--open", description = "Shows only the open incidents.")
  private boolean isOpenOnly;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description =
          "Shows only the incidents that were open at this time or later: a duration such as 2h, or a"
              + " time such as 02:10, 2030-01-31 or 2030-01-31T02:10Z. It is local unless it has a zone.")
  private Instant since;

  @Option(
      names = {"-v", "--verbose"},
      description = "Prints each incident in full: also its evidence, findings and consequences.")
  private boolean isVerbose;

  @Mixin private ClusterOption cluster;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Files or folders of spans to diagnose without a backend, in any format that \"meshspan import\""
              + " reads; - for standard input.")
  private List<Path> files = List.of();

  private boolean isComplete = true;
  private List<String> failures = List.of();

  FindingsCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    if (isWatching && !files.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "--watch needs a backend; leave out the files");
    }
    if (files.size() == 1
        && files.get(0).toString().matches("\\d+")
        && !Files.exists(files.get(0))) {
      throw new UserErrorException(
          "there is no file %1$s. For incident %1$s, run \"findings --verbose\" or \"changes --incident %1$s\""
              .formatted(files.get(0)));
    }
    IncidentSelection selection = new IncidentSelection(isOpenOnly, Optional.ofNullable(since));
    if (isWatching && !selection.equals(IncidentSelection.ALL)) {
      throw new ParameterException(
          spec.commandLine(),
          "--watch begins with the open findings; leave out --open and --since");
    }
    if ((settings.isSet() || families.isSet()) && files.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          (settings.isSet() ? "--diagnosis-settings" : "--families")
              + " applies to files of spans; a backend takes it with \"up\"");
    }
    if (expectations.isSet() && files.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "--expect and --expect-no need files of spans");
    }
    JsonNode summary =
        files.isEmpty() ? new DiagnosisClient(query.connect()).findings(cluster.name()) : ofFiles();
    checkCluster(summary);
    FindingText text =
        new FindingText(
            summary,
            Clock.system(ZoneId.systemDefault()),
            files.isEmpty() ? Optional.of(query.endpoint()) : Optional.empty());
    PrintWriter out = spec.commandLine().getOut();
    if (isJson) {
      text.notWatched().forEach(this::warn);
    }
    if (isWatching) {
      watch(text, out);
    } else {
      out.println(
          isJson
              ? Printable.json(selection.apply(summary.get("findings")).toPrettyString())
              : text.of(selection, isVerbose ? Detail.ALL : Detail.SUMMARY));
    }
    failures.forEach(this::warn);
    return isComplete && failures.isEmpty() ? 0 : 1;
  }

  private void checkCluster(JsonNode summary) {
    Optional<String> problem = ClusterOption.problemIn(summary);
    if (problem.isPresent()) {
      throw new UserErrorException(problem.get());
    }
  }

  private void watch(FindingText text, PrintWriter out) throws InterruptedException {
    if (!isJson) {
      out.println("Watching " + query.endpoint() + ". Press Ctrl-C to stop.");
      text.notWatched().forEach(out::println);
    }
    DiagnosisClient client = new DiagnosisClient(query.connect());
    new FindingWatch(client, cluster.name(), FindingWatch.IDLE_TIMEOUT, FindingWatch.RETRY_DELAY)
        .run(
            finding -> {
              out.println(isJson ? Printable.json(finding.toString()) : text.of(finding));
              return !out.checkError(); // flushes; an error if the reader of the pipe has ended
            },
            this::warn);
  }

  private JsonNode ofFiles() {
    try (BackgroundRead read = new BackgroundRead(files, spec.commandLine())) {
      Families known = families.read();
      DiagnosisSettings chosen = settings.read(known.kinds()).current();
      Replay replay = new Replay(chosen);
      isComplete = read.into(it -> replay.add(known.withOutcomeStatus(it)));
      if (replay.size() == 0) {
        throw new UserErrorException(
            "there are no spans to diagnose; "
                + (isComplete
                    ? "export them as JSON of OTLP, Jaeger or Zipkin"
                    : "see the errors above"));
      }
      List<Finding> findings = replay.run();
      failures = expectations.failures(chosen, replay, findings);
      Silences silences = Silences.open(Clock.systemUTC(), Optional.empty()).with(chosen);
      return new SummaryJson(findings, replay.coverage(), replay.vitals())
          .write(findings, silences.silencedBy(findings), chosen.rules(), cluster.name());
    } catch (OutOfMemoryError e) {
      throw new UserErrorException(
          "the spans do not fit the heap: export a shorter time, or set JAVA_TOOL_OPTIONS=-Xmx4g");
    }
  }

  private void warn(String message) {
    spec.commandLine().getErr().println("meshspan: " + Printable.line(message));
  }
}
