package io.meshspan.bench.changes;

import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.changes.Changes;
import io.meshspan.backend.changes.Suggestions;
import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.score.FaultMoment;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.query.QueryService;
import io.meshspan.store.SpanStore;
import io.meshspan.store.TimeRange;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Writes the prompts of the faults in the scoreboard's recordings, as a backend would send them to
 * a language model, and their summaries. It counts their lines.
 */
@Command(name = "changes")
public final class ChangePrompts implements Callable<Integer> {
  /** A report without an incident begins this long before its fault. */
  private static final long LEAD = TimeUnit.SECONDS.toNanos(10);

  private static final int TARGET_LINES = 20;

  @Parameters(index = "0", paramLabel = "DIR")
  private Path directory;

  @Parameters(index = "1..*", paramLabel = "NAME")
  private List<String> prefixes = List.of();

  private final List<Integer> lines = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    Files.createDirectories(directory.resolve("alert"));
    Files.createDirectories(directory.resolve("summary"));
    System.out.printf("%-55s %6s %11s%n", "fault", "lines", "characters");
    for (Path recording : Recording.all()) {
      String name = Recording.nameOf(recording);
      if (prefixes.isEmpty() || prefixes.stream().anyMatch(name::startsWith)) {
        write(recording);
      }
    }
    if (lines.isEmpty()) {
      System.err.println("bench/run changes: no recording with a fault begins with " + prefixes);
      return 2;
    }
    Collections.sort(lines);
    System.out.printf(
        "%nlines: median %d, 90th percentile %d; at most %d in %d of %d reports%n",
        lines.get(lines.size() / 2),
        lines.get(lines.size() * 9 / 10),
        TARGET_LINES,
        lines.stream().filter(each -> each <= TARGET_LINES).count(),
        lines.size());
    return 0;
  }

  private void write(Path recording) throws IOException {
    // The name of a mesh is in the prompt, so it must not be that of the fault.
    List<Span> spans = Recording.read(recording, "production", Playback.START);
    DiagnosisSettings settings = DiagnosisSettings.DEFAULTS;
    IncidentDescriber describer =
        new IncidentDescriber(settings.kinds(), settings.rules(), Set.of());
    for (FaultMoment fault : FaultMoment.of(recording, spans, Suggestions.DELAY / 1e9)) {
      try (SpanStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
        List<Span> arrived =
            spans.stream().filter(it -> it.endEpochNanos() <= fault.now()).toList();
        var unused = store.append(arrived);
        QueryService queries = QueryService.of(store);
        queries.nodes().observe(arrived);
        ChangeReports reports =
            new ChangeReports(queries, fault.findings(), describer, fault.now());
        Changes changes =
            fault
                .incident()
                .map(id -> reports.ofIncident(id, Optional.empty()))
                .orElseGet(
                    () ->
                        reports.ofRange(
                            new TimeRange(fault.start() - LEAD, fault.now()),
                            Optional.empty(),
                            Optional.empty()));
        String name = Recording.nameOf(recording) + "." + fault.name();
        Files.writeString(directory.resolve("alert").resolve(name + ".txt"), changes.prompt());
        Files.writeString(
            directory.resolve("summary").resolve(name + ".txt"),
            changes.report().withoutLogTexts().summaryText(ZoneOffset.UTC));
        lines.add(changes.report().changes().size());
        System.out.printf(
            "%-55s %6d %11d%n",
            name, lines.get(lines.size() - 1), changes.report().text(ZoneOffset.UTC).length());
      }
    }
  }
}
