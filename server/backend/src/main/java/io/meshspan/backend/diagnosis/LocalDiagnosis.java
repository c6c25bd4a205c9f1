package io.meshspan.backend.diagnosis;

import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.DeliveryCounts;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.backend.task.RepeatingTask;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.Diagnosis;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.SpanQueue;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagnosis.state.StateStore;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import io.meshspan.model.consumers.GroupLag;
import io.meshspan.store.model.LogSpans;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The diagnosis of a single backend. It has the evaluator and the leader of a {@link
 * SharedDiagnosis}, but no election, and reads spans from a queue, so that a slow rule never delays
 * a sender.
 */
public final class LocalDiagnosis implements BackendDiagnosis, FindingSource {
  /** Often enough that the queue stays short. */
  private static final int DRAINS_PER_EVALUATION = 5;

  private final Scheduler scheduler;
  private final Consumer<List<Span>> allSpans;
  private final Silences silences;
  private final LocalFiles files;
  private final RuleEvaluator evaluator;
  private final DiagnosisLeader leader;
  private final SpanQueue queue = new SpanQueue();
  private final List<Consumer<List<Finding>>> listeners = new CopyOnWriteArrayList<>();
  private final RepeatingTask loop;
  private final ClockSteps clock;
  private Supplier<Optional<String>> storeError = Optional::empty;
  private long drains;

  /**
   * Restores the state of the previous run.
   *
   * @param directory keeps findings, baselines, silences and alerts across restarts
   * @param allSpans also receives the spans that the diagnosis reads
   */
  public LocalDiagnosis(
      Scheduler scheduler,
      Optional<Path> directory,
      SettingsSource settings,
      Consumer<List<Span>> allSpans) {
    this.scheduler = scheduler;
    this.loop = new RepeatingTask(scheduler.monitor("diagnosis"), this::poll);
    this.clock = new ClockSteps(scheduler);
    this.allSpans = allSpans;
    this.silences =
        Silences.open(scheduler.clock(), directory.map(each -> each.resolve("silences.json")))
            .with(settings);
    this.files =
        new LocalFiles(directory, new Diagnosis(settings.kinds(), settings), scheduler.now());
    this.evaluator = files.evaluator();
    this.leader =
        new DiagnosisLeader(
            evaluator, files, evaluator.snapshot().findings(), silences, settings, scheduler);
  }

  /**
   * Lets the alert about missing spans say why the store refuses them. Call it before the start.
   */
  public LocalDiagnosis withStoreError(Supplier<Optional<String>> error) {
    storeError = error;
    return this;
  }

  @Override
  public void start(AlertingConfig alerts, URI page, Explanations explanations) {
    scheduler.start(loop);
    leader.start(alerts, page, explanations);
  }

  @Override
  public Optional<StateStore> suggestionStore() {
    return files.suggestions();
  }

  @Override
  public void onStored(List<Span> batch) {
    allSpans.accept(LogSpans.without(batch));
    if (!batch.isEmpty()) {
      queue.offer(batch, scheduler.now());
    }
  }

  private Duration poll() {
    try {
      drain();
    } finally {
      if (++drains % DRAINS_PER_EVALUATION == 0) {
        evaluate();
      }
    }
    return Diagnosis.INTERVAL.dividedBy(DRAINS_PER_EVALUATION);
  }

  private synchronized void drain() {
    evaluator.drain(queue, now());
  }

  private long now() {
    ClockSteps.Reading reading = clock.read();
    if (reading.step() != 0) {
      // The arrival times of queued batches may be from before the step.
      evaluator.drain(queue, reading.now() - reading.step());
      evaluator.onClockStep(reading.now());
    }
    return reading.now();
  }

  private synchronized void evaluate() {
    long now = now();
    evaluator.setIntakeError(storeError.get());
    List<Finding> changed = evaluator.evaluate(now);
    if (!changed.isEmpty()) {
      listeners.forEach(listener -> listener.accept(changed));
    }
  }

  @Override
  public List<Finding> findings() {
    return evaluator.snapshot().findings().findings();
  }

  @Override
  public List<Finding> findingsAndWithdrawn() {
    return evaluator.snapshot().findings().findingsAndWithdrawn();
  }

  @Override
  public Coverage coverage() {
    return evaluator.snapshot().coverage();
  }

  @Override
  public VitalsSnapshot vitals() {
    return evaluator.snapshot().vitals();
  }

  @Override
  public boolean forget(MeshId mesh, String node) {
    boolean isKnown = knows(mesh, node);
    if (isKnown) {
      evaluator.forget(mesh, node, Long.MIN_VALUE);
      evaluate();
    }
    return isKnown;
  }

  @Override
  public synchronized void accept(List<Finding> findings, String by) {
    long now = now();
    findings.forEach(each -> evaluator.accept(each.report().findingKey(), by, now));
    evaluate();
  }

  @Override
  public boolean knows(MeshId mesh, String node) {
    return evaluator.knows(mesh, node);
  }

  @Override
  public void addListener(Consumer<List<Finding>> listener) {
    listeners.add(listener);
  }

  @Override
  public boolean isLeader() {
    return true;
  }

  @Override
  public FindingSource source() {
    return this;
  }

  @Override
  public Silences silences() {
    return silences;
  }

  @Override
  public Map<MeshId, List<GroupLag>> consumerGroups() {
    return evaluator.consumerGroups();
  }

  @Override
  public List<DeliveryCounts> deliveries() {
    return leader.deliveries();
  }

  @Override
  public void close() {
    loop.close();
    drain(); // it may have a node's announcement of its shutdown
    files.saveFindings();
    leader.handOver();
  }
}
