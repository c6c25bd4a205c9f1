package io.meshspan.cli.findings;

import io.meshspan.backend.family.Families;
import io.meshspan.backend.recorded.RecordedReports;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.family.FamiliesOption;
import io.meshspan.cli.input.BackgroundRead;
import io.meshspan.cli.remote.QueryOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of a report on an incident or a time range, from a backend or from files. */
final class ReportSource {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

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

  @Mixin private ClusterOption cluster;

  @Parameters(
      paramLabel = "FILE",
      description =
          "Files or folders of spans to read without a backend, in any format that \"meshspan"
              + " import\" reads; - for standard input.")
  private List<Path> files = List.of();

  private boolean isComplete = true;

  interface OfFiles {
    String report(RecordedReports spans, RecordedReports.Scope scope) throws IOException;
  }

  ReportSource() {}

  Optional<Long> incident() {
    return Optional.ofNullable(incident);
  }

  void check() {
    require(
        incident == null || (since == null && until == null && cluster.name().isEmpty()),
        "an incident has its own time and cluster; leave out --since, --until and --cluster");
    require(
        since == null || until == null || since.isBefore(until), "--since must be before --until");
    require(
        !(families.isSet() || settings.isSet()) || !files.isEmpty(),
        "--families and --diagnosis-settings apply to files of spans; a backend takes them with"
            + " \"up\"");
  }

  void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  /** Asks the backend's route with these further parameters, or builds the report from files. */
  String read(String route, Map<String, Optional<?>> more, OfFiles ofFiles) throws IOException {
    if (!files.isEmpty()) {
      return readFiles(ofFiles);
    }
    Map<String, Optional<?>> parameters = new LinkedHashMap<>(more);
    parameters.put("timeZone", Optional.of(ZoneId.systemDefault()));
    parameters.put("incident", incident());
    parameters.put("start", nanos(since));
    parameters.put("end", nanos(until));
    parameters.put("mesh", cluster.name());
    return new DiagnosisClient(query.connect()).report(route, parameters);
  }

  void print(String text) {
    text.lines().map(Printable::line).forEach(spec.commandLine().getOut()::println);
  }

  /** 1 if a file could not be read in full. */
  int exitCode() {
    return isComplete ? 0 : 1;
  }

  private static Optional<Long> nanos(Instant time) {
    return Optional.ofNullable(time)
        .map(it -> it.isBefore(Instant.EPOCH) ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, it));
  }

  private String readFiles(OfFiles builder) throws IOException {
    try (BackgroundRead read = new BackgroundRead(files, spec.commandLine())) {
      Families known = families.read();
      try (RecordedReports recorded =
          new RecordedReports(known.registry(), settings.read(known.kinds()).current())) {
        isComplete = read.into(it -> recorded.add(known.withOutcomeStatus(it)));
        return builder.report(
            recorded,
            new RecordedReports.Scope(incident(), nanos(since), nanos(until), cluster.name()));
      }
    } catch (NoSuchElementException e) {
      throw new UserErrorException(Printable.line(e.getMessage()), e);
    } catch (OutOfMemoryError e) {
      throw new UserErrorException(
          "the spans do not fit the heap: export a shorter time range, or set"
              + " JAVA_TOOL_OPTIONS=-Xmx4g");
    }
  }
}
