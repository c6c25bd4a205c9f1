package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.finding.FindingHistory.keyOf;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.FindingState.Event;
import io.meshspan.diagnosis.finding.Sources.Source;
import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The open and recent findings. A report opens or confirms a finding, and its rule's answers end
 * it; see {@link FindingState}. Not thread-safe.
 */
public final class FindingLog {
  /** How long a subject must be seen healthy, unless its rule sets another time. */
  public static final long HOLD = 20 * SECOND;

  /** A source is silent only after tens of seconds, and may have a hundred nodes. */
  private static final long SOURCES_INTERVAL = 2 * SECOND;

  /** Rules trust a node's last status for up to 35 s. */
  private static final long MAX_ECHO = 45 * SECOND;

  private final Runnable onFolded;
  private final Runnable onDropped;
  private final RecentChanges changes;
  private final Overflow overflow = new Overflow();
  private final FindingHistory history = new FindingHistory();
  private final CauseLinks links = history.links();
  private final ReopenedIncidents reopened = new ReopenedIncidents(history, this::endOf);
  private final Map<FindingKey, Verification> open = new HashMap<>();

  /** The keys of {@link #open}. Each rule asks for its kinds in each evaluation. */
  private final Map<String, Set<FindingKey>> openByKind = new HashMap<>();

  private final Quotas quotas = new Quotas();
  private Sources sources = (report, now) -> Optional.empty();
  private Function<FindingKey, Priority> priorities = any -> Priority.DEFAULT;

  private long suspendedAt = NEVER;
  private long sourcesAt = NEVER;

  /**
   * Creates an empty log.
   *
   * @param onFolded runs for each report of an alert that goes to the {@link Overflow}
   * @param onDropped runs for each hint, muted finding or change that a limit drops
   */
  public FindingLog(Runnable onFolded, Runnable onDropped) {
    this.changes = new RecentChanges(onDropped);
    this.onFolded = onFolded;
    this.onDropped = onDropped;
  }

  /** From now on, an alert is unverified while its source is silent. */
  public void setSources(Sources sources) {
    this.sources = sources;
  }

  /** Applies to each finding from its next report. */
  public void setPriorities(Function<FindingKey, Priority> priorities) {
    this.priorities = priorities;
  }

  /** Adds the findings of an earlier run. Their rules must verify the open ones. */
  public void restore(List<Finding> stored, long savedAt, long now) {
    for (Finding each : stored) {
      history.restore(each);
      if (!each.isWithdrawn() && each.isOpen()) {
        putOpen(keyOf(each), Verification.restored(each, savedAt, now));
      }
    }
  }

  /**
   * Merges in the findings of another backend; see {@link FindingMerger}.
   *
   * @param evaluatedAt when that backend last evaluated its rules
   */
  public void adopt(List<Finding> published, long evaluatedAt, long now) {
    FindingMerger merger = new FindingMerger(published, history.findings(), evaluatedAt);
    Map<FindingKey, Verification> confirmed = Map.copyOf(open);
    confirmed.keySet().forEach(this::removeOpen);
    history.clear();
    restore(merger.findings(), Math.min(evaluatedAt, now), now);
    open.replaceAll(
        (key, restored) -> {
          Verification own = confirmed.getOrDefault(key, restored);
          own.id = restored.id;
          return own;
        });
    history.onMerged(merger);
  }

  /** Stops the timers of findings while spans are delayed, since rules cannot answer. */
  public void suspendTimers(long now) {
    suspendedAt = now;
  }

  /**
   * Opens a finding, or updates the open one with this key.
   *
   * @param lastSeen when the fault was last seen; the finding's end, unless its rule knows better
   * @param hold how long its subject must be seen healthy before it is resolved
   */
  public void report(FindingReport report, long lastSeen, long hold, long now) {
    FindingKey key = report.findingKey().stable();
    findOpen(key) // a process that pauses has been restarted
        .filter(each -> reopened.isPauseAfterCrash(report, each))
        .ifPresent(each -> apply(each, Event.HEALTHY, endOf(each), ""));
    Verification known = open.get(key);
    if (known == null
        && history.latest(key).filter(it -> isEcho(report, lastSeen, it, now)).isPresent()) {
      return;
    }
    if (known == null && !makeRoomFor(report)) {
      fold(report, lastSeen, now + hold);
      return;
    }
    overflow.remove(key);
    Optional<Finding> earlier =
        known != null ? Optional.of(history.get(known.id)) : continued(report, lastSeen);
    long id = earlier.map(each -> update(each, report)).orElseGet(() -> add(report, now));
    Verification verification = known != null ? known : new Verification(id);
    verification.onReport(lastSeen, hold, now);
    if (!verification.isSourceSilent()) {
      apply(history.get(id), Event.FAULTY, now, "");
    }
    putOpen(key, verification);
    if (!report.isHint() && earlier.map(each -> each.report().isHint()).orElse(true)) {
      links.onNewAlert(id);
    }
  }

  /** Whether a report repeats, from its rule's memory, a finding that was closed without proof. */
  private boolean isEcho(FindingReport report, long lastSeen, Finding earlier, long now) {
    long closedAt = earlier.until().orElse(NEVER);
    return earlier.state().phase() != FindingState.Phase.RESOLVED
        && report.since() <= closedAt
        && lastSeen <= closedAt + MAX_ECHO
        && !report.findingKey().isAboutSilence()
        && sources.of(report, now).map(Source::isSilent).orElse(true);
  }

  /** Every change of a finding's state passes through here. */
  private void apply(Finding finding, Event event, long at, String by) {
    // Of a node that sends nothing, there has been no data from the start.
    boolean wasSilent = event == Event.UNWATCHED && keyOf(finding).isAboutSilence();
    Finding next =
        (wasSilent ? finding.after(Event.UNKNOWN, finding.report().since(), "") : finding)
            .after(event, at, by);
    if (!next.state().equals(finding.state())) {
      history.put(next);
      if (!next.isOpen()) {
        removeOpen(keyOf(next));
      }
    }
  }

  private void putOpen(FindingKey key, Verification verification) {
    open.put(key, verification);
    openByKind.computeIfAbsent(key.kind(), any -> new HashSet<>()).add(key);
    quotas.put(claimOf(verification.id, history.get(verification.id).report()));
  }

  private void removeOpen(FindingKey key) {
    open.remove(key);
    Optional.ofNullable(openByKind.get(key.kind())).ifPresent(keys -> keys.remove(key));
    openByKind.remove(key.kind(), Set.of());
    quotas.remove(key);
  }

  private Quotas.Claim claimOf(long id, FindingReport report) {
    FindingKey key = report.findingKey();
    return new Quotas.Claim(id, key.stable(), report.confidence(), priorities.apply(key));
  }

  /** A displaced finding is withdrawn, since an end would say that its fault is over. */
  private boolean makeRoomFor(FindingReport report) {
    Quotas.Claim claim = claimOf(history.nextId(), report);
    if (quotas.hasRoomFor(claim)) {
      return true;
    }
    Optional<Finding> displaced = quotas.displacedBy(claim).flatMap(this::findOpen);
    displaced.ifPresent(
        each -> {
          fold(each.report(), endOf(each), open.get(keyOf(each)).holdsUntil());
          withdraw(each);
        });
    return displaced.isPresent();
  }

  /** Has a summary alert for a finding that a limit keeps from opening. Drops a hint. */
  public void fold(FindingReport report, long lastSeen, long expiresAt) {
    history.rememberAlert(report, Math.max(lastSeen, report.since() + 1));
    if (!report.isHint() && priorities.apply(report.findingKey()) != Priority.MUTED) {
      overflow.add(report, lastSeen, expiresAt);
      onFolded.run();
    } else {
      onDropped.run();
    }
  }

  /**
   * Returns the ended finding that this report reopens, if any. That is one that a late span ended
   * after this fault began. An absence is reopened only by a report with the same start, because
   * the node did come back.
   */
  private Optional<Finding> continued(FindingReport report, long lastSeen) {
    return history
        .latest(report.findingKey())
        .filter(
            each ->
                report.findingKey().isAbsence()
                    ? history.beganAt(each, report.since())
                    : each.until().orElse(0) > Math.max(report.since(), lastSeen - HOLD));
  }

  private long add(FindingReport report, long now) {
    long incident = reopened.incidentOf(history.nextId(), report);
    return history.add(report, incident, changes.before(report), now);
  }

  private long update(Finding finding, FindingReport report) {
    FindingReport old = finding.report();
    FindingReport merged = report.after(old);
    history.setReport(finding, merged);
    if (!old.findingKey().equals(merged.findingKey()) || old.confidence() != merged.confidence()) {
      history.put(history.get(finding.id()));
      if (finding.cause().isEmpty()
          && history.findings().stream()
              .filter(each -> each.incident() == finding.incident() && each.id() != finding.id())
              .anyMatch(each -> reopened.isPauseAfterCrash(merged, each))) {
        links.unlink(finding); // its silence had looked like the next crash
      }
    }
    return finding.id();
  }

  /** Lets the next report with the wide key continue an open finding, which so keeps its alert. */
  public void widen(FindingKey narrow, FindingKey wide) {
    Verification known = open.get(narrow);
    if (known != null && !isOpen(wide)) {
      removeOpen(narrow);
      history.widen(known.id, narrow, wide);
      putOpen(wide, known);
    }
  }

  /** Takes a rule's answer about a finding, if it is open. */
  public void answer(FindingKey findingKey, Health health, long now) {
    if (health.answer() == Health.Answer.RECOVERED || health.answer() == Health.Answer.GONE) {
      overflow.remove(findingKey);
    }
    Verification verification = open.get(findingKey.stable());
    if (verification != null) {
      Finding finding = history.get(verification.id);
      verification
          .onAnswer(health, finding, now)
          .ifPresent(step -> apply(finding, step.event(), step.at(), ""));
    }
  }

  /** Whether a sender is known whose spans would show that this fault has ended. */
  public boolean hasSource(FindingReport report, long now) {
    return sources.of(report, now).isPresent();
  }

  /** Closes a finding that the operator no longer watches, if it is open. */
  public void unwatch(FindingKey findingKey, long at) {
    overflow.removeSummary(findingKey);
    overflow.remove(findingKey);
    findOpen(findingKey).ifPresent(each -> apply(each, Event.UNWATCHED, at, ""));
  }

  /** The findings about services that this one has affected. */
  public List<FindingKey> affectedBy(FindingKey findingKey) {
    long id = history.latestId(findingKey);
    return open()
        .filter(each -> keyOf(each).isOnlyAffected())
        .filter(each -> each.cause().orElse(0) == id)
        .map(FindingHistory::keyOf)
        .toList();
  }

  /** Closes a finding as the new normal. Returns empty unless it is open and acceptable. */
  public Optional<Finding> accept(FindingKey findingKey, String by) {
    Optional<Finding> accepted = findOpen(findingKey).filter(Finding::isAcceptable);
    accepted.ifPresent(each -> apply(each, Event.ACCEPTED, endOf(each), by));
    return accepted;
  }

  /**
   * Removes the finding that began at this time, if any. Its consequences become incidents of their
   * own.
   */
  public void withdraw(FindingKey findingKey, long since) {
    overflow.remove(findingKey);
    history
        .latest(findingKey)
        .filter(each -> history.beganAt(each, since))
        .ifPresent(this::withdraw);
  }

  private void withdraw(Finding finding) {
    removeOpen(keyOf(finding));
    history.withdraw(finding);
  }

  public boolean isOpen(FindingKey findingKey) {
    return open.containsKey(findingKey.stable());
  }

  /** The open findings. */
  public Stream<Finding> open() {
    return open.values().stream().map(each -> history.get(each.id));
  }

  /** Returns the open findings of some kinds, without the summaries of folded alerts. */
  public List<FindingReport> openOf(Predicate<String> isKind) {
    List<Finding> found = new ArrayList<>(0);
    openByKind.forEach(
        (kind, keys) -> {
          if (isKind.test(kind) || kind.equals(KindNames.SILENT)) { // the key of any absence
            keys.forEach(key -> found.add(history.get(open.get(key).id)));
          }
        });
    return found.isEmpty()
        ? List.of()
        : found.stream()
            .filter(each -> isKind.test(each.report().kind()) && !Overflow.isSummary(keyOf(each)))
            .sorted(Comparator.comparingLong(Finding::id))
            .map(Finding::report)
            .toList();
  }

  /** Returns the open findings of a mesh, in the order in which they were found. */
  public List<Finding> openIn(MeshId mesh) {
    return open()
        .filter(each -> each.report().mesh().equals(mesh))
        .sorted(Comparator.comparingLong(Finding::id))
        .toList();
  }

  /** Returns the open finding with this key. */
  public Optional<FindingReport> find(FindingKey findingKey) {
    return findOpen(findingKey).map(Finding::report);
  }

  public Optional<Finding> findOpen(FindingKey findingKey) {
    return Optional.ofNullable(open.get(findingKey.stable())).map(each -> history.get(each.id));
  }

  /** Replaces the notes of some types of a finding, if it is open. Its cause stays. */
  public void replaceNotes(FindingKey key, Predicate<Note.Type> isReplaced, List<Note> notes) {
    write(key, isReplaced.and(type -> type != Note.Type.CAUSE), notes);
  }

  /** Names the culprit behind a finding, if it is open. Only {@code RootCauses} calls this. */
  public void setCause(FindingKey key, Optional<Note> cause) {
    write(key, Note.Type.CAUSE::equals, cause.stream().toList());
  }

  private void write(FindingKey key, Predicate<Note.Type> isReplaced, List<Note> notes) {
    findOpen(key).ifPresent(each -> history.setReport(each, each.report().with(isReplaced, notes)));
  }

  public FindingHistory history() {
    return history;
  }

  public CauseLinks links() {
    return links;
  }

  /**
   * Records a change, to be shown with the findings that it may have caused.
   *
   * @param reach how long after the change such findings may begin
   */
  public void changed(Change change, long reach, Predicate<FindingKey> mayCause) {
    ToIntFunction<FindingReport> rank = report -> mayCause.test(report.findingKey()) ? 1 : 0;
    changes.add(new RecentChanges.Entry(change, change.at(), change.at() + reach, change, rank));
  }

  /** Records a change that polling has found. Its effects may have been reported before it. */
  public void changed(String id, Change change, ToIntFunction<FindingReport> rank) {
    long from = change.at() - MINUTE / 3;
    var entry = new RecentChanges.Entry(id, from, change.at() + 10 * MINUTE, change, rank);
    changes.add(entry);
    open()
        .filter(each -> entry.rankFor(each.report()) > 0)
        .forEach(each -> history.put(each.after(changes.before(each.report()))));
  }

  /**
   * Applies the timers of the open findings.
   *
   * @return the findings that began, ended or were withdrawn, or got another kind, confidence or
   *     incident
   */
  public List<Finding> flush(long now) {
    reopened.separateUnrelated();
    overflow.summaries(now).forEach(it -> report(it.report(), it.lastSeen(), 5 * SECOND, now));
    if (suspendedAt != NEVER && Math.abs(now - suspendedAt) > HOLD) {
      suspendedAt = NEVER; // the rules have had time to report again
    }
    boolean areSourcesDue = now - sourcesAt >= SOURCES_INTERVAL;
    sourcesAt = areSourcesDue ? now : sourcesAt;
    open().toList().forEach(each -> onTime(each, areSourcesDue, now));
    links.forgetNewAlerts();
    return history.takeChanged();
  }

  private void onTime(Finding finding, boolean isSourceDue, long now) {
    FindingReport report = finding.report();
    FindingKey key = keyOf(finding);
    Verification verification = open.get(key);
    if (isSourceDue && !report.isHint() && !key.isAboutSilence()) {
      verification.setSource(sources.of(report, now));
    }
    if (Overflow.isSummary(key) && now > verification.holdsUntil()) {
      answer(key, Health.GONE, now); // no rule verifies the alerts that it stands for
    } else if (suspendedAt == NEVER || verification.isSourceSilent()) {
      verification
          .onTime(finding, now)
          .ifPresent(step -> apply(history.get(finding.id()), step.event(), step.at(), ""));
    }
  }

  /** When a finding's fault ended or was last seen. */
  public long endOf(Finding finding) {
    return finding.until().orElseGet(() -> open.get(keyOf(finding)).lastSeen);
  }
}
