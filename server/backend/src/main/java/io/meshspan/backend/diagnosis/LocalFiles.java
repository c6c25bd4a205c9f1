package io.meshspan.backend.diagnosis;

import static io.meshspan.diagnosis.support.Times.MILLI;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.backend.alerting.Alerting;
import io.meshspan.diagnosis.BaselinesFile;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.FindingsFile;
import io.meshspan.diagnosis.SendersFile;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.state.StateFile;
import io.meshspan.diagnosis.state.StateStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The state of a single backend's diagnosis, in its data directory if it has one. */
final class LocalFiles implements DiagnosisLeader.Storage {
  /** While findings are open, so that a restart knows how long they have lasted. */
  private static final long SAVE_INTERVAL = 30 * SECOND;

  /** More findings take longer to save, so they are saved less often. */
  private static final long DELAY_PER_FINDING = 30 * MILLI;

  private final Optional<Path> directory;
  private final Optional<FindingsFile> findings;
  private final Optional<BaselinesFile> baselines;
  private final Optional<SendersFile> senders;
  private final RuleEvaluator evaluator;
  private long savedChanges;
  private long savedAt;
  private long savedId;

  /** Restores the baselines and findings of the previous run into the diagnosis. */
  LocalFiles(Optional<Path> directory, Diagnosis diagnosis, long now) {
    this.directory = directory;
    this.findings = directory.map(each -> new FindingsFile(each.resolve("findings.json")));
    this.baselines = directory.map(each -> new BaselinesFile(each.resolve("baselines.json")));
    this.senders = directory.map(each -> new SendersFile(each.resolve("senders.json")));
    baselines.ifPresent(each -> each.readInto(diagnosis, now));
    senders.ifPresent(each -> each.readInto(diagnosis, now));
    findings
        .flatMap(FindingsFile::read)
        .ifPresentOrElse(
            stored -> diagnosis.restore(stored.findings(), stored.savedAt(), now),
            () -> diagnosis.restore(List.of(), now, now));
    this.evaluator = new RuleEvaluator(diagnosis, new Interruptions(), now);
  }

  /** Evaluates the restored diagnosis. */
  RuleEvaluator evaluator() {
    return evaluator;
  }

  @Override
  public synchronized void writeFindings(PublishedFindings published) {
    // A notification is about to link to the new id, which a restart must not reuse.
    if (published.findings().stream().anyMatch(it -> it.id() > savedId && !it.report().isHint())) {
      saveFindings();
    }
    writeDue();
  }

  @Override
  public synchronized void writeDue() {
    RuleEvaluator.Snapshot snapshot = evaluator.snapshot();
    List<Finding> all = snapshot.findings().findings();
    long unsavedFor = Math.abs(snapshot.findings().evaluatedAt() - savedAt);
    if (snapshot.changes() == savedChanges
        ? unsavedFor > SAVE_INTERVAL && all.stream().anyMatch(Finding::isOpen)
        : unsavedFor >= all.size() * DELAY_PER_FINDING) {
      saveFindings();
    }
  }

  /** Saves the findings now. Creates no file if there never was a finding. */
  synchronized void saveFindings() {
    RuleEvaluator.Snapshot snapshot = evaluator.snapshot();
    if (snapshot.changes() != savedChanges || !snapshot.findings().findings().isEmpty()) {
      savedChanges = snapshot.changes();
      savedAt = snapshot.findings().evaluatedAt();
      List<Finding> all = snapshot.findings().findingsAndWithdrawn();
      savedId = all.stream().mapToLong(Finding::id).max().orElse(0);
      findings.ifPresent(to -> to.write(all, savedAt));
    }
  }

  @Override
  public long writeBaselines() {
    return baselines.map(evaluator::writeBaselines).orElse(MINUTE);
  }

  @Override
  public void writeSenders() {
    senders.ifPresent(to -> to.write(evaluator.senders()));
  }

  @Override
  public Optional<StateStore> alertState() {
    return directory.map(each -> Alerting.stateFile(each.resolve("alerts.json")));
  }

  Optional<StateStore> suggestions() {
    return directory.map(each -> new StateFile(each.resolve("suggestions.json"), 1, "suggestions"));
  }
}
