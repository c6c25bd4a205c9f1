package io.meshspan.cli.findings;

import io.meshspan.backend.family.Families;
import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.SpanFileSet;
import io.meshspan.backend.recorded.RecordedChanges;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.family.FamiliesOption;
import io.meshspan.cli.input.SpanInputs;
import io.meshspan.cli.remote.QueryOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan changes}: prints a change report of a backend, or of files. */
@Command(
    name = "changes",
    header = "Lists what has changed, to find a root cause.",
    description = {
      "Compares an incident or a time range with the time before it, and each node with its peers."
          + " It finds exits, releases, leaders, log messages, blocked threads, resources, counters,"
          + " failures, latencies and rates, and prints up to five lines, the likeliest origin first."
          + " By default, it covers the last 15 minutes of a running backend, or all of the files."
    },
    footer = {
      "  meshspan changes --incident 12",
      "  meshspan changes --incident 12 --all      every line",
      "  meshspan changes --since 02:00 --until 02:20 --service orders",
      "  meshspan changes --incident 12 --prompt   to paste into an assistant",
      "  meshspan changes --since 2030-01-31T02:10Z yesterday.jsonl"
    })
public final class ChangesCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private QueryOptions query;

  @Mixin private SettingsOption settings;
  @Mixin private FamiliesOption families;

  @Option(
      names = "--incident",
      paramLabel = "ID",
      description =
          "The time and cluster of this incident. Its ID ends the link that \"findings\" prints.")
  private Long incident;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description =
          "The start: a duration before now such as 2h, or a time such as 02:10 or"
              + " 2030-01-31T02:10Z. It is local unless it has a zone.")
  private Instant since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = SinceConverter.class,
      description = "The end, in the same forms (default: now).")
  private Instant until;

  @Option(names = "--service", paramLabel = "NAME", description = "Only this service.")
  private String service;

  @Mixin private ClusterOption cluster;

  @Option(names = "--all", description = "Prints every line, not only the summary.")
  private boolean isAll;

  @Option(names = "--json", description = "Prints JSON, with a chart and an example for each line.")
  private boolean isJson;

  @Option(
      names = "--prompt",
      description = "Prints the report with instructions for a language model.")
  private boolean isPrompt;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Files or folders of spans to read without a backend, in any format that \"meshspan"
              + " import\" reads; - for standard input.")
  private List<Path> files = List.of();

  private boolean isComplete = true;

  ChangesCommand() {}

  @Override
  public Integer call() throws IOException {
    require(!(isJson && isPrompt), "--json and --prompt are two formats; choose one");
    require(
        incident == null || (since == null && until == null && cluster.name().isEmpty()),
        "an incident has its own time and cluster; leave out --since, --until and --cluster");
    require(
        since == null || until == null || since.isBefore(until), "--since must be before --until");
    require(
        !(families.isSet() || settings.isSet()) || !files.isEmpty(),
        "--families and --diagnosis-settings apply to files of spans; a backend takes them with \"up\"");
    String text = files.isEmpty() ? ofBackend() : ofFiles();
    PrintWriter out = spec.commandLine().getOut();
    if (isJson) {
      out.println(Printable.json(text));
    } else {
      text.lines().map(Printable::line).forEach(out::println);
    }
    return isComplete ? 0 : 1;
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private String format() {
    return isJson ? "json" : isPrompt ? "prompt" : isAll ? "text" : "summary";
  }

  private String ofBackend() {
    Map<String, Optional<?>> parameters = new LinkedHashMap<>();
    parameters.put("format", Optional.of(format()));
    parameters.put("timeZone", Optional.of(ZoneId.systemDefault()));
    parameters.put("incident", Optional.ofNullable(incident));
    parameters.put("start", nanos(since));
    parameters.put("end", nanos(until));
    parameters.put("service", Optional.ofNullable(service));
    parameters.put("mesh", cluster.name());
    return new DiagnosisClient(query.connect()).changes(parameters);
  }

  private static Optional<Long> nanos(Instant time) {
    return Optional.ofNullable(time)
        .map(it -> it.isBefore(Instant.EPOCH) ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, it));
  }

  private String ofFiles() throws IOException {
    Families known = families.read();
    try (RecordedChanges recorded =
        new RecordedChanges(known.registry(), settings.read(known.kinds()).current())) {
      SpanInputs inputs =
          new SpanInputs(it -> spec.commandLine().getErr().println("meshspan: " + it));
      FileReport report = new FileReport();
      inputs.read(files, SpanFileSet.of(it -> recorded.add(known.withOutcomeStatus(it)), report));
      inputs.print(report);
      isComplete = inputs.isComplete();
      return recorded.report(
          Optional.ofNullable(incident),
          nanos(since),
          nanos(until),
          cluster.name(),
          Optional.ofNullable(service),
          format());
    } catch (NoSuchElementException e) {
      throw new UserErrorException(Printable.line(e.getMessage()), e);
    } catch (OutOfMemoryError e) {
      throw new UserErrorException(
          "the spans do not fit the heap: export a shorter time range, or set JAVA_TOOL_OPTIONS=-Xmx4g");
    }
  }
}
