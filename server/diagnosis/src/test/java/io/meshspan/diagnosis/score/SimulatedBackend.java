package io.meshspan.diagnosis.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.FindingsFile;
import io.meshspan.diagnosis.SendersFile;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.summary.Verdict;
import io.meshspan.store.model.Span;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/** A diagnosis that is driven by the steps of a {@link Timeline}, and that can restart. */
final class SimulatedBackend {
  private final long ahead;
  private Diagnosis diagnosis = newDiagnosis();
  private int step;

  /** Its clock is {@code ahead} of the spans by this many nanoseconds. */
  SimulatedBackend(int firstStep, long ahead) {
    this.step = firstStep - 1;
    this.ahead = ahead;
  }

  private static Diagnosis newDiagnosis() {
    return new Diagnosis(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS);
  }

  private long now() {
    return Timeline.nanos(step) + ahead;
  }

  /** Evaluates the rules in every {@code stride}-th step, and then calls the listener. */
  void runUntil(int end, int stride, IntFunction<List<Span>> spans, IntConsumer listener) {
    while (step < end) {
      diagnosis.observe(spans.apply(++step), now());
      if (step % stride == 0) {
        var unused = diagnosis.evaluate(now());
        listener.accept(step);
      }
    }
    assertThat(diagnosis.coverage(now()).rules()).allMatch(rule -> rule.failures() == 0);
  }

  /** Stops, and starts again with what its files have. The spans in between are lost. */
  void restart(int downSteps, Path data) {
    SendersFile senders = new SendersFile(data.resolve("senders.json"));
    FindingsFile findings = new FindingsFile(data.resolve("findings.json"));
    BaselinesFile baselines = new BaselinesFile(data.resolve("baselines.json"));
    baselines.write(diagnosis);
    senders.write(diagnosis.senders(now()));
    findings.write(diagnosis.findings(), now());
    step += downSteps;
    diagnosis = newDiagnosis();
    baselines.readInto(diagnosis, now());
    senders.readInto(diagnosis, now());
    FindingsFile.Content stored = findings.read().orElseThrow();
    diagnosis.restore(stored.findings(), stored.savedAt(), now());
  }

  Diagnosis diagnosis() {
    return diagnosis;
  }

  Optional<Finding> finding(long id) {
    return diagnosis.findings().stream().filter(each -> each.id() == id).findFirst();
  }

  /** The overall state, as {@code meshspan status} prints it. */
  String status() {
    var incidents =
        new IncidentDescriber(FindingKinds.ofBuild(), DiagnosisSettings.DEFAULTS.rules(), Set.of())
            .byRoot(diagnosis.findings()).values().stream()
                .filter(each -> each.incident().until().isEmpty())
                .toList();
    return new Verdict(
            diagnosis.vitals(now()),
            diagnosis.coverage(now()),
            now(),
            each -> Optional.of(each.title()))
        .write(incidents, Optional.empty())
        .path("state")
        .asText();
  }
}
