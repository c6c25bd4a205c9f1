package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.model.Span;
import java.nio.file.Path;
import java.util.List;

/** A diagnosis that goes on when no spans arrive, and that can restart. Times are seconds. */
final class LiveBackend {
  /** Once nothing has happened for this long, hours pass faster with fewer evaluations. */
  private static final int SETTLING = 240;

  private static final int IDLE_STEP = 10;

  private final Arrivals arrivals;
  private double startedAt;
  private DiagnosisSettings settings = DiagnosisSettings.DEFAULTS;
  private Diagnosis diagnosis = newDiagnosis();
  private double time = -1;
  private boolean hasBaselines = true;

  LiveBackend(List<Span> spans) {
    this(Arrivals.onTime(spans));
  }

  LiveBackend(Arrivals arrivals) {
    this.arrivals = arrivals;
  }

  private Diagnosis newDiagnosis() {
    return new Diagnosis(FindingKinds.ofBuild(), () -> settings);
  }

  /** Takes these settings from its next evaluation. */
  LiveBackend reload(DiagnosisSettings reloaded) {
    settings = reloaded;
    return this;
  }

  LiveBackend runUntil(double end) {
    while (time < end) {
      double next = Math.min(end, time + IDLE_STEP);
      boolean isIdle = time > startedAt + SETTLING && !arrivals.hasSpans(time - SETTLING, next);
      var unused = arrivals.run(diagnosis, isIdle ? next - 0.5 : time, next);
      time = next;
    }
    assertThat(coverage().rules()).allMatch(rule -> rule.failures() == 0);
    return this;
  }

  /**
   * Stops now, and starts again at a later time with what its files have. Spans between are lost.
   */
  LiveBackend restartAt(double start, Path data) {
    return restartAt(start, data, DiagnosisSettings.DEFAULTS);
  }

  LiveBackend restartAt(double start, Path data, DiagnosisSettings changed) {
    SendersFile senders = new SendersFile(data.resolve("senders.json"));
    FindingsFile findings = new FindingsFile(data.resolve("findings.json"));
    BaselinesFile baselines = new BaselinesFile(data.resolve("baselines.json"));
    baselines.write(hasBaselines ? diagnosis : newDiagnosis());
    senders.write(diagnosis.senders(Scene.nanos(time)));
    findings.write(diagnosis.findings(), Scene.nanos(time));
    diagnosis = reload(changed).newDiagnosis();
    baselines.readInto(diagnosis, Scene.nanos(start));
    senders.readInto(diagnosis, Scene.nanos(start));
    diagnosis.restore(
        findings.read().orElseThrow().findings(), Scene.nanos(time), Scene.nanos(start));
    time = start;
    startedAt = start;
    return this;
  }

  /** From now on, it restarts before it has written its baselines. */
  LiveBackend loseBaselines() {
    hasBaselines = false;
    return this;
  }

  /** Is replaced now by a standby that has read the same spans, and has reloaded its settings. */
  LiveBackend failOver(double reloadedAt, DiagnosisSettings reloaded) {
    Diagnosis standby = arrivals.run(newDiagnosis(), -1, reloadedAt);
    settings = reloaded;
    long now = Scene.nanos(time);
    arrivals.run(standby, reloadedAt, time).restoreSenders(diagnosis.senders(now), now);
    standby.adopt(diagnosis.findings(), now, now);
    diagnosis = standby;
    return this;
  }

  /** The phases of the alerts of one kind, oldest first. */
  List<String> phases(String kind) {
    return alerts().stream()
        .filter(each -> each.report().kind().equals(kind))
        .map(each -> each.state().phase().name())
        .toList();
  }

  /** Forgets a name in the only mesh. */
  LiveBackend forget(String name) {
    var mesh = diagnosis.nodeNames().firstKey();
    assertThat(diagnosis.knows(mesh, name)).isTrue();
    assertThat(diagnosis.forget(mesh, name)).isTrue();
    return runUntil(time + 0.5);
  }

  Diagnosis diagnosis() {
    return diagnosis;
  }

  Coverage coverage() {
    return diagnosis.coverage(Scene.nanos(time));
  }

  /** The findings that are no hints, oldest first. */
  List<Finding> alerts() {
    return diagnosis.findings().stream().filter(each -> !each.report().isHint()).toList();
  }

  /** For example {@code deadlock store-1 open, no data}. */
  List<String> states() {
    return alerts().stream()
        .map(
            each ->
                Scene.names(List.of(each)).get(0)
                    + (each.isOpen() ? " open" : " ended")
                    + (each.noDataSince().isPresent() ? ", no data" : ""))
        .toList();
  }

  long incidents() {
    return alerts().stream().map(Finding::incident).distinct().count();
  }
}
