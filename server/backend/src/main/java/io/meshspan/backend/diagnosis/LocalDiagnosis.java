package io.meshspan.backend.diagnosis;

import io.meshspan.backend.alerting.Alerting;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.LiveDiagnosis;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.silence.Silences;
import io.meshspan.store.model.Span;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The diagnosis of a backend that receives all spans itself. */
public final class LocalDiagnosis implements BackendDiagnosis {
  private final Optional<Path> directory;
  private final Consumer<List<Span>> allSpans;
  private final LiveDiagnosis diagnosis;
  private final Silences silences;
  private final Alerting alerting;

  /**
   * @param directory keeps findings, baselines, silences and alerts across restarts
   * @param allSpans also takes the spans that the diagnosis reads
   */
  public LocalDiagnosis(
      Clock clock,
      Optional<Path> directory,
      DiagnosisSettings settings,
      Consumer<List<Span>> allSpans) {
    this.directory = directory;
    this.allSpans = allSpans;
    this.diagnosis = LiveDiagnosis.start(clock, directory, settings);
    this.silences = Silences.open(clock, file("silences.json"));
    this.alerting = new Alerting(diagnosis::findings, silences, FindingKinds.ofBuild(), clock);
  }

  private Optional<Path> file(String name) {
    return directory.map(each -> each.resolve(name));
  }

  @Override
  public FindingSource source() {
    return diagnosis;
  }

  @Override
  public Silences silences() {
    return silences;
  }

  @Override
  public List<DeliveryCounts> deliveries() {
    return alerting.deliveries();
  }

  @Override
  public void onStored(List<Span> batch) {
    allSpans.accept(batch);
    diagnosis.observe(batch);
  }

  @Override
  public void start(AlertingConfig alerts, URI page) {
    alerting.start(alerts, page, file("alerts.json"));
  }

  @Override
  public void close() {
    diagnosis.close();
    alerting.close();
  }
}
