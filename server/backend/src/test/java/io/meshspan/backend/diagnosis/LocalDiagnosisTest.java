package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The diagnosis of a single backend, on simulated time. */
final class LocalDiagnosisTest {
  private final SimulatedTime time = new SimulatedTime();

  @TempDir Path data;

  private LocalDiagnosis start(Optional<Path> directory) {
    LocalDiagnosis diagnosis =
        new LocalDiagnosis(time, directory, DiagnosisSettings.DEFAULTS, batch -> {});
    diagnosis.start(AlertingConfig.none(), URI.create("http://page"), Explanations.NONE);
    return diagnosis;
  }

  /** Delivers each span just after its end. */
  private void deliver(List<Span> spans, LocalDiagnosis to) {
    Queue<Span> unsent = new PriorityQueue<>(Comparator.comparingLong(Span::endEpochNanos));
    unsent.addAll(spans);
    while (!unsent.isEmpty()) {
      List<Span> batch = new ArrayList<>();
      while (!unsent.isEmpty() && unsent.peek().endEpochNanos() <= time.now()) {
        batch.add(unsent.remove());
      }
      to.onStored(batch);
      time.advance(Duration.ofMillis(200));
    }
  }

  private static List<String> causes(List<Finding> findings) {
    return findings.stream()
        .filter(each -> each.cause().isEmpty())
        .map(each -> each.report().kind() + " " + each.report().subjectTexts())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition-and-slow-disk", "crash", "freeze", "split-vote"})
  void spansThatArriveLiveGiveTheSameCausesAsTheirReplay(String recording) throws IOException {
    List<Span> spans = Recording.read(recording, time.now());
    Replay replay = new Replay(DiagnosisSettings.DEFAULTS);
    spans.forEach(replay::add);

    try (LocalDiagnosis live = start(Optional.empty())) {
      deliver(spans, live);

      assertThat(causes(live.findings())).isNotEmpty().isEqualTo(causes(replay.run()));
    }
  }

  @Test
  void findingsAreSavedWhileTheBackendRuns() throws IOException {
    try (LocalDiagnosis running = start(Optional.of(data))) {
      deliver(Recording.read("crash", time.now()), running);

      try (LocalDiagnosis afterCrash = start(Optional.of(data))) {
        assertThat(causes(afterCrash.findings()))
            .isNotEmpty()
            .isEqualTo(causes(running.findings()));
      }
    }
  }

  @Test
  void baselinesSurviveARestartWithoutSpans() throws IOException {
    Path file = data.resolve("baselines.json");
    List<Span> requests = new ArrayList<>();
    for (int i = 1; i <= 300; i++) {
      long start = time.now() + i * SECOND / 5;
      requests.add(
          Span.builder(new TraceId(1, i), new SpanId(i), "GET /items")
              .kind(SpanKind.SERVER)
              .resource(Resource.ofService("shop"))
              .times(start, start + SECOND / 100)
              .build());
    }
    try (LocalDiagnosis first = start(Optional.of(data))) {
      deliver(requests, first);
    }

    LocalDiagnosis second = start(Optional.of(data));
    Files.delete(file);
    second.close();

    assertThat(file).content().contains("shop", "GET /items");
  }

  @Test
  void anErrorOutsideTheRulesIsCountedAndTheDiagnosisGoesOn() throws IOException {
    try (LocalDiagnosis live = start(Optional.empty())) {
      live.addListener(
          changed -> {
            throw new NoClassDefFoundError("Gone");
          });
      deliver(Recording.read("crash", time.now()), live);

      assertThat(causes(live.findings())).anyMatch(each -> each.startsWith("kill"));
      assertThat(time.health())
          .filteredOn(each -> each.failures() > 0)
          .extracting(TaskHealth::name, TaskHealth::lastError)
          .containsExactly(tuple("diagnosis", "java.lang.NoClassDefFoundError: Gone"));
    }
  }
}
