package io.meshspan.diagnosis.report;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.baseline.rhythm.Rhythms;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingKind;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.finding.Limit;
import io.meshspan.diagnosis.finding.Limits;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.finding.Priority;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.topology.Topology;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The detectors' interface to the finding log. A rule reports a fault, and answers for it until it
 * has ended.
 */
public final class Reporter {
  private static final int MAX_WAITING = 10_000;

  /** A node that has worked for this long after a start or an election has settled. */
  private static final long SETTLING = MINUTE / 2;

  private final FindingLog log;
  private final Topology topology;
  private final Rhythms rhythms;
  private final Runnable onDropped;
  private final FindingKinds builtIn;
  private final BooleanSupplier hasSeveralMeshes;

  /**
   * Faults that have not yet lasted as long as the settings ask. A report is its time of expiry.
   */
  private final BoundedMap<FindingKey, Episode<Long>> waiting =
      new BoundedMap<FindingKey, Episode<Long>>(MAX_WAITING, Episode::worst, this::countDropped)
          .sparing(each -> each.first() < each.latest());

  private FindingKinds kinds;
  private DiagnosisSettings settings;

  public Reporter(
      FindingLog log,
      Topology topology,
      FindingKinds builtIn,
      DiagnosisSettings settings,
      BooleanSupplier hasSeveralMeshes,
      Runnable onDropped) {
    this.log = log;
    this.topology = topology;
    this.onDropped = onDropped;
    this.rhythms = new Rhythms(log, onDropped);
    this.builtIn = builtIn;
    this.hasSeveralMeshes = hasSeveralMeshes;
    apply(settings);
  }

  public void apply(DiagnosisSettings changed) {
    settings = changed;
    kinds = builtIn.with(changed.rules().ownKinds());
    log.setPriorities(
        key ->
            switch (changed.rules().alertMode(key)) {
              case TRUE -> Priority.REQUESTED;
              case FALSE -> Priority.MUTED;
              case DEFAULT -> Priority.DEFAULT;
            });
  }

  /** The settings in force. Rules must not keep them, since they may be reloaded. */
  public DiagnosisSettings settings() {
    return settings;
  }

  /** What recurs without harm. Rules learn it here, so that it outlasts a restart. */
  public Rhythms rhythms() {
    return rhythms;
  }

  /** The built-in kinds, and the operator's own. */
  public FindingKinds kinds() {
    return kinds;
  }

  /** Where a detector declares what its findings' subjects depend on. */
  public Topology topology() {
    return topology;
  }

  /** Opens or confirms a finding, with the default hold time. */
  public void report(Detection detection, long now) {
    report(detection, FindingLog.HOLD, now);
  }

  /**
   * Opens or confirms a finding.
   *
   * @param hold how long its subject must be seen healthy before it is resolved. A hint ends after
   *     this time without a report.
   */
  public void report(Detection detection, long hold, long now) {
    reportOf(detection, hold, now)
        .ifPresent(report -> log.report(report, detection.lastSeen(), hold, now));
  }

  /** Says whether the fault of a finding goes on, if that is open. */
  public void answer(FindingKey findingKey, Health health, long now) {
    log.answer(findingKey, health, now);
  }

  /** Answers for each open finding of a kind, also if an earlier run of the backend opened it. */
  public void verify(String kind, Function<FindingReport, Health> check, long now) {
    open(kind).forEach(each -> answer(each.findingKey(), check.apply(each), now));
  }

  /** For a kind with several detectors: answers only for the findings that cite this span. */
  public void verify(String kind, String span, Function<FindingReport, Health> check, long now) {
    verify(kind, open -> open.cites(span) ? check.apply(open) : Health.UNKNOWN, now);
  }

  /** The open findings of a kind, oldest first. */
  public List<FindingReport> open(String kind) {
    return log.openOf(kind::equals);
  }

  public List<FindingReport> open(Predicate<String> isKind) {
    return log.openOf(isKind);
  }

  /** The findings that an operator has accepted, also in an earlier run of the backend. */
  public List<FindingReport> accepted() {
    return log.history().findings().stream()
        .filter(each -> each.state().phase() == FindingState.Phase.ACCEPTED)
        .map(Finding::report)
        .toList();
  }

  /**
   * Reports a finding beyond a rule's own limit. An alert is folded into the summary of its kind,
   * and a hint is dropped and counted.
   */
  public void fold(Detection detection, long hold, long now) {
    reportOf(detection, hold, now)
        .ifPresent(report -> log.fold(report, detection.lastSeen(), now + hold));
  }

  /** Counts something that a limit has dropped, and that has no blind spot of its own. */
  public void countDropped() {
    onDropped.run();
  }

  /** Whether a collection of this size takes another entry. If not, the entry counts as dropped. */
  public boolean admits(int size, int limit) {
    if (size >= limit) {
      countDropped();
    }
    return size < limit;
  }

  /** Empty if the settings ignore the finding, or let it wait. */
  private Optional<FindingReport> reportOf(Detection detection, long hold, long now) {
    FindingKey findingKey = detection.findingKey();
    if (settings.ignoredKinds().contains(findingKey.kind())) {
      log.history()
          .latest(findingKey) // it may have been reported with another kind
          .filter(each -> !settings.ignoredKinds().contains(each.report().kind()))
          .ifPresent(each -> log.withdraw(findingKey, detection.since()));
      return Optional.empty();
    }
    if (mustWait(detection, hold, now)) {
      return Optional.empty();
    }

    boolean isRaised = detection.confidence() == Confidence.POSSIBLE && alertsOnHints(findingKey);
    return Optional.of(
        new FindingReport(
            findingKey,
            hasSeveralMeshes.getAsBoolean(),
            kinds.get(findingKey.kind()).title(),
            detection.since(),
            isRaised ? Confidence.LIKELY : detection.confidence(),
            detection.statement().text(),
            detection.evidence(),
            List.of(),
            detection.criteria()));
  }

  /** Whether the operator wants an alert also if this finding is only a hint. */
  public boolean alertsOnHints(FindingKey findingKey) {
    return settings.rules().alertMode(findingKey) == RuleSettings.AlertMode.TRUE;
  }

  /** Applies the operator's duration to a kind whose rule has none of its own. */
  private boolean mustWait(Detection detection, long hold, long now) {
    FindingKey key = detection.findingKey().stable();
    FindingKind kind = kinds.get(detection.findingKey().kind());
    Limits limits = limits(detection.findingKey());
    if (!limits.has(Limit.FOR)
        || kind.limits().has(Limit.FOR)
        || !kind.declared().isEmpty()
        || !kind.invariants().isEmpty()
        || log.isOpen(key)) {
      return false;
    }
    if (waiting.get(key) != null && waiting.get(key).worst() < now) {
      waiting.remove(key);
    }
    Episode<Long> episode = waiting.getOrAdd(key, any -> new Episode<>(detection.since()), now);
    episode.add(now + hold, detection.lastSeen(), (double) (now + hold), limits);
    return !episode.hasLasted(limits);
  }

  /** The limits that apply to a finding. */
  public Limits limits(FindingKey findingKey) {
    return settings.rules().limits(findingKey, kinds.get(findingKey.kind()).limits());
  }

  public void withdraw(FindingKey findingKey, long since) {
    log.withdraw(findingKey, since);
  }

  public boolean isOpen(FindingKey findingKey) {
    return log.isOpen(findingKey);
  }

  /** Whether a finding with this key is open, and is no hint. */
  public boolean isAlerting(FindingKey findingKey) {
    return find(findingKey).filter(each -> !each.isHint()).isPresent();
  }

  /** Returns the open finding with this key. */
  public Optional<FindingReport> find(FindingKey findingKey) {
    return log.find(findingKey);
  }

  /** Whether a finding with this key is open, or has lasted until this time. */
  public boolean hasLastedUntil(FindingKey findingKey, long time) {
    return log.history()
        .latest(findingKey)
        .filter(each -> each.until().orElse(time) >= time)
        .isPresent();
  }

  /** Whether the linker has found a cause of this finding that is still open. */
  public boolean hasOpenCause(FindingKey findingKey) {
    return log.history().latest(findingKey).stream()
        .flatMap(it -> log.links().chainOf(it).skip(1))
        .anyMatch(Finding::isOpen);
  }

  /** Replaces a detector's notes of a finding, if it is open. The explainer's notes stay. */
  public void annotate(FindingKey findingKey, List<Note> notes) {
    log.replaceNotes(findingKey, type -> type != Note.Type.EVIDENCE, notes);
  }

  /** Replaces the next step of a finding's kind, if the finding is open. */
  public void setCheck(FindingKey findingKey, Optional<Note> check) {
    log.replaceNotes(findingKey, Note.Type.CHECK::equals, check.stream().toList());
  }

  /** Lets an open finding continue under a wider subject, unless that has a finding already. */
  public void widen(FindingKey narrow, FindingKey wide) {
    log.widen(narrow, wide);
  }

  /**
   * Records a change, to be shown with the findings that it may cause within {@code reach}
   * nanoseconds.
   */
  public void changed(Change change, long reach, Predicate<FindingKey> mayCause) {
    log.changed(change, reach, mayCause);
  }

  /** Records a change of settings. Rank 0 hides it from a finding; other changes have rank 1. */
  public void changed(String id, Change change, ToIntFunction<FindingReport> rank) {
    log.changed(id, change, rank);
  }

  /** Records a change of a node, to be shown with the findings about it that follow. */
  public void changed(Node node, Statement statement, Span span) {
    MeshId mesh = node.mesh();
    String name = node.name();
    log.changed(
        new Change(span.endEpochNanos(), name, statement.text(), span.traceId()),
        SETTLING,
        findingKey ->
            findingKey.mesh().equals(mesh)
                && findingKey.subjects().stream().anyMatch(each -> each.nodes().contains(name)));
  }

  /** Records a change of a mesh, to be shown with the findings of one kind that follow. */
  public void changed(MeshId mesh, String kind, Statement statement, Span span) {
    log.changed(
        new Change(
            span.endEpochNanos(), Subject.Whole.MESH.text(), statement.text(), span.traceId()),
        MINUTE,
        findingKey -> findingKey.mesh().equals(mesh) && findingKey.kind().equals(kind));
  }
}
