package io.meshspan.backend.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.score.FaultMoment;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.query.QueryService;
import io.meshspan.query.changes.Change;
import io.meshspan.query.changes.ChangeType;
import io.meshspan.store.SpanStore;
import io.meshspan.store.memory.MemoryStore;
import io.meshspan.store.memory.StoreLimits;
import io.meshspan.store.model.Span;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class ReportsOfRecordingsTest {
  private static final DiagnosisSettings SETTINGS = DiagnosisSettings.DEFAULTS;

  private static final String WHOLE_CLUSTER = "mesh";

  @ParameterizedTest
  @MethodSource("io.meshspan.diagnosis.Recording#all")
  void everyAlertHasASummaryAndALineAboutItsSubject(Path recording) throws IOException {
    List<Span> spans = Recording.read(recording, "production", Playback.START);
    for (FaultMoment fault : FaultMoment.of(recording, spans, Suggestions.DELAY / 1e9)) {
      List<String> subjects =
          fault.incident().stream()
              .map(id -> ChangeReports.find(id, fault.findings()))
              .map(Incident::findings)
              .flatMap(List::stream)
              .map(Finding::report)
              .filter(it -> !it.isHint())
              .flatMap(it -> Stream.concat(it.subjectTexts().stream(), it.nodes()))
              .toList();
      if (!subjects.isEmpty()) {
        assertThat(linesOf(fault, spans))
            .as("%s, about %s", fault.name(), subjects)
            .anyMatch(Change::inSummary)
            .anyMatch(
                line ->
                    subjects.contains(WHOLE_CLUSTER)
                        ? line.type() != ChangeType.LOGGED && line.inSummary()
                        : subjects.stream().anyMatch((line.nodes() + line.text())::contains));
      }
    }
  }

  private static List<Change> linesOf(FaultMoment fault, List<Span> spans) {
    try (SpanStore store = new MemoryStore(StoreLimits.ofThisJvm())) {
      List<Span> arrived = spans.stream().filter(it -> it.endEpochNanos() <= fault.now()).toList();
      var unused = store.append(arrived);
      QueryService queries = QueryService.of(store);
      queries.nodes().observe(arrived);
      var describer = new IncidentDescriber(SETTINGS.kinds(), SETTINGS.rules(), Set.of());
      return new ChangeReports(queries, fault.findings(), describer, fault.now())
          .ofIncident(fault.incident().orElseThrow(), Optional.empty())
          .report()
          .changes();
    }
  }
}
