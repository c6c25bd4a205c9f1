package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open and recent findings. A report opens or confirms a finding. It ends when a rule ends it,
 * or when it is no longer reported. Not thread-safe.
 */
public final class FindingLog {
  /** How long a finding stays open after its last report, unless its rule sets another time. */
  public static final long EXPIRY = 20 * SECOND;

  private static final int MAX_FINDINGS = 1_000;

  /** Lower than {@link #MAX_FINDINGS}, to leave room for ended findings. */
  private static final int MAX_OPEN = 500;

  /** Crashes that follow each other within this time belong to one incident. */
  private static final long CRASH_LOOP = 5 * MINUTE;

  private Incidents incidents;
  private final Runnable onDropped;
  private final RecentChanges changes = new RecentChanges();
  private final Map<Long, Finding> all = new LinkedHashMap<>();
  private final Map<FindingKey, Open> open = new HashMap<>();
  private final Map<FindingKey, Long> latestIds = new HashMap<>();
  private final Set<Long> updated = new LinkedHashSet<>();
  private final List<Finding> withdrawn = new ArrayList<>();

  /** When a merged finding began according to this backend's rules, by id. */
  private final Map<Long, Long> ownSince = new HashMap<>();

  private long lastId;
  private long suspendedAt = NEVER;

  private record Open(long id, long lastSeen, long expiresAt) {}

  /**
   * Creates an empty log.
   *
   * @param onDropped runs for a report that is dropped because too many findings are open
   */
  public FindingLog(FindingKinds kinds, Runnable onDropped) {
    this.incidents = new Incidents(kinds, this::endOf);
    this.onDropped = onDropped;
  }

  /** Applies to findings that are linked to their causes from now on. */
  public void setKinds(FindingKinds kinds) {
    incidents = new Incidents(kinds, this::endOf);
  }

  /**
   * Adds the findings of an earlier run. Open ones expire unless a rule confirms them within a
   * minute.
   */
  public void restore(List<Finding> stored, long savedAt, long now) {
    for (Finding each : stored) {
      all.put(each.id(), each);
      latestIds.put(keyOf(each), each.id());
      lastId = Math.max(lastId, each.id());
      if (each.isOpen()) {
        open.put(keyOf(each), new Open(each.id(), savedAt, now + MINUTE));
      }
    }
  }

  /**
   * Merges in the findings of another backend; see {@link FindingMerger}.
   *
   * @param evaluatedAt when that backend last evaluated its rules
   */
  public void adopt(List<Finding> published, long evaluatedAt, long now) {
    FindingMerger merger = new FindingMerger(published, findings(), evaluatedAt);
    Map<FindingKey, Open> confirmed = Map.copyOf(open);
    all.clear();
    open.clear();
    latestIds.clear();
    updated.clear();
    withdrawn.clear();
    ownSince.clear();
    lastId = 0;
    restore(merger.findings(), Math.min(evaluatedAt, now), now);
    open.replaceAll(
        (key, restored) -> {
          Open own = confirmed.get(key);
          return own == null ? restored : new Open(restored.id(), own.lastSeen(), own.expiresAt());
        });
    ownSince.putAll(merger.ownSince());
    updated.addAll(merger.addedIds());
  }

  private boolean beganAt(Finding finding, long since) {
    return finding.report().since() == since || Objects.equals(ownSince.get(finding.id()), since);
  }

  /** Keeps findings from expiring while spans are delayed, since rules cannot confirm them. */
  public void suspendExpiry(long now) {
    suspendedAt = now;
  }

  private static FindingKey keyOf(Finding finding) {
    return finding.report().findingKey().stable();
  }

  /**
   * Opens a finding, or updates the open one with this key.
   *
   * @param lastSeen when the fault was last seen; the finding's end if it expires
   * @param keepFor how long it stays open without another report
   */
  public void report(FindingReport report, long lastSeen, long keepFor, long now) {
    FindingKey key = report.findingKey().stable();
    Open known = open.get(key);
    if (known == null && open.size() >= MAX_OPEN) {
      onDropped.run();
      return;
    }
    Optional<Finding> earlier =
        known != null ? Optional.of(all.get(known.id())) : continued(report, lastSeen);
    long id = earlier.map(each -> update(each, report)).orElseGet(() -> add(report, now));
    open.put(key, new Open(id, lastSeen, now + keepFor));
  }

  /**
   * Returns the ended finding that this report reopens, if any. That is one that a late span ended
   * after this fault began. An absence is reopened only by a report with the same start, because
   * the node did come back.
   */
  private Optional<Finding> continued(FindingReport report, long lastSeen) {
    return latest(report.findingKey())
        .filter(
            each ->
                report.findingKey().isAbsence()
                    ? beganAt(each, report.since())
                    : each.until().orElse(0) > Math.max(report.since(), lastSeen - EXPIRY));
  }

  private Optional<Finding> latest(FindingKey findingKey) {
    return Optional.ofNullable(latestIds.get(findingKey.stable())).map(all::get);
  }

  private long add(FindingReport report, long now) {
    long id = ++lastId;
    long incident =
        latest(report.findingKey())
            .filter(earlier -> isSameFault(earlier, report))
            .map(Finding::incident)
            .orElse(id);
    latestIds.put(report.findingKey().stable(), id);
    OptionalLong none = OptionalLong.empty();
    put(new Finding(id, report, now, none, incident, none, changes.before(report), false));
    if (all.size() > MAX_FINDINGS) {
      all.values().stream().filter(each -> !each.isOpen()).findFirst().ifPresent(this::remove);
    }
    return id;
  }

  private static boolean isSameFault(Finding earlier, FindingReport report) {
    boolean isCrashLoop =
        earlier.report().kind().equals(KindNames.KILL) && !report.kind().equals(KindNames.PAUSE);
    return earlier.cause().isEmpty()
        && earlier.until().orElse(0) > report.since() - (isCrashLoop ? CRASH_LOOP : MINUTE);
  }

  private long update(Finding finding, FindingReport report) {
    FindingReport old = finding.report();
    FindingReport merged = report.after(old);
    all.put(finding.id(), finding.reportedAs(merged));
    if (!finding.isOpen()
        || !old.findingKey().equals(merged.findingKey())
        || old.confidence() != merged.confidence()) {
      updated.add(finding.id());
    }
    return finding.id();
  }

  private void remove(Finding finding) {
    all.remove(finding.id());
    ownSince.remove(finding.id());
    latestIds.remove(keyOf(finding), finding.id());
  }

  private void put(Finding finding) {
    all.put(finding.id(), finding);
    updated.add(finding.id());
  }

  /** Ends a finding, if it is open. */
  public void end(FindingKey findingKey, long at) {
    Open ended = open.remove(findingKey.stable());
    if (ended != null) {
      put(all.get(ended.id()).endedAt(at));
    }
  }

  /**
   * Ends a finding, if it is open, at the time at which its fault was last seen. While expiry is
   * suspended, that happens later, unless it is reported again.
   */
  public void expire(FindingKey findingKey) {
    Open known = open.get(findingKey.stable());
    if (known == null) {
      return;
    }
    // An absence expires because spans arrive. Other findings expire because none do.
    if (suspendedAt == NEVER || findingKey.isAbsence()) {
      end(findingKey, known.lastSeen());
    } else {
      open.put(findingKey.stable(), new Open(known.id(), known.lastSeen(), NEVER));
    }
  }

  /** Extends a finding's expiry, if it is open. */
  public void keep(FindingKey findingKey, long now) {
    open.computeIfPresent(findingKey.stable(), (key, old) -> new Open(old.id(), now, now + EXPIRY));
  }

  /**
   * Removes the finding that began at this time, if any. Its consequences become incidents of their
   * own.
   */
  public void withdraw(FindingKey findingKey, long since) {
    Optional<Finding> found = latest(findingKey).filter(each -> beganAt(each, since));
    if (found.isEmpty()) {
      return;
    }
    long id = found.get().id();
    open.remove(findingKey.stable());
    remove(found.get());
    withdrawn.add(found.get().withdrawn());
    for (Finding each : consequencesOf(id)) {
      move(each.inIncident(each.id(), OptionalLong.empty()));
    }
  }

  public boolean isOpen(FindingKey findingKey) {
    return open.containsKey(findingKey.stable());
  }

  /** The open findings. */
  public Stream<FindingReport> open() {
    return open.values().stream().map(each -> all.get(each.id()).report());
  }

  /** Returns the open finding with this key. */
  public Optional<FindingReport> find(FindingKey findingKey) {
    return findOpen(findingKey).map(Finding::report);
  }

  /** Returns the latest finding with this key, open or ended. */
  public Optional<FindingReport> findLatest(FindingKey findingKey) {
    return latest(findingKey).map(Finding::report);
  }

  /** Whether the latest finding with this key is more than a hint, and lasted beyond this time. */
  public boolean hasAlertedSince(FindingKey findingKey, long since) {
    return latest(findingKey)
        .filter(
            each ->
                each.report().confidence() != Confidence.POSSIBLE
                    && each.until().orElse(Long.MAX_VALUE) > since)
        .isPresent();
  }

  private Optional<Finding> findOpen(FindingKey findingKey) {
    return Optional.ofNullable(open.get(findingKey.stable())).map(each -> all.get(each.id()));
  }

  /** Replaces the notes of a finding, if it is open. */
  public void annotate(FindingKey findingKey, List<Note> notes) {
    findOpen(findingKey)
        .ifPresent(each -> all.put(each.id(), each.reportedAs(each.report().with(notes))));
  }

  /**
   * Makes an open finding a consequence of the latest finding with another key. If it was that
   * finding's cause, the link is reversed.
   */
  public void explain(FindingKey effectKey, FindingKey causeKey) {
    Finding effect = findOpen(effectKey).orElse(null);
    Finding cause = latest(causeKey).orElse(null);
    if (effect == null
        || cause == null
        || effect.id() == cause.id()
        || !effectKey.mesh().equals(causeKey.mesh())
        || effect.cause().equals(OptionalLong.of(cause.id()))) {
      return;
    }
    if (Incidents.descendsFrom(cause, effect, all)) {
      put(cause.inIncident(cause.incident(), effect.cause()));
    }
    if (effect.cause().isEmpty()
        && cause.cause().isEmpty()
        && effect.incident() < cause.incident()) {
      cause =
          cause.inIncident(effect.incident(), OptionalLong.empty()); // the incident keeps its alert
      move(cause);
    }
    move(effect.inIncident(cause.incident(), OptionalLong.of(cause.id())));
  }

  /**
   * Records a change, to be shown with the findings that it may have caused.
   *
   * @param reach how long after the change such findings may begin
   */
  public void changed(Change change, long reach, Predicate<FindingKey> mayCause) {
    changes.add(change, reach, mayCause);
  }

  /**
   * Ends findings without recent reports, and links consequences to their causes.
   *
   * @return the findings that began, ended or were withdrawn, or got another kind, confidence or
   *     incident
   */
  public List<Finding> flush(long now) {
    if (suspendedAt != NEVER && Math.abs(now - suspendedAt) > EXPIRY) {
      suspendedAt = NEVER; // the rules have had time to report again
    }
    for (Map.Entry<FindingKey, Open> each : List.copyOf(open.entrySet())) {
      if (suspendedAt == NEVER && each.getValue().expiresAt() < now) {
        expire(each.getKey());
      }
    }
    if (updated.isEmpty() && withdrawn.isEmpty()) {
      return List.of();
    }
    linkCauses(now);
    List<Finding> changed =
        Stream.concat(withdrawn.stream(), updated.stream().filter(all::containsKey).map(all::get))
            .toList();
    updated.clear();
    withdrawn.clear();
    return changed;
  }

  /** When a finding's fault ended or was last seen. */
  private long endOf(Finding finding) {
    return finding.until().orElseGet(() -> open.get(keyOf(finding)).lastSeen());
  }

  /**
   * Links findings to their causes. Compares only pairs in which one has changed, as there may be a
   * thousand findings.
   */
  private void linkCauses(long now) {
    Set<Long> changed = Set.copyOf(updated);
    Set<MeshId> meshes =
        changed.stream()
            .map(all::get)
            .filter(Objects::nonNull)
            .map(each -> each.report().mesh())
            .collect(Collectors.toSet());
    all.values().stream()
        .filter(each -> meshes.contains(each.report().mesh()))
        .collect(
            Collectors.groupingBy(
                each -> each.report().mesh(),
                LinkedHashMap::new,
                Collectors.mapping(Finding::id, Collectors.toList())))
        .values()
        .forEach(ids -> linkCauses(ids, changed, now));
  }

  private void linkCauses(List<Long> ofOneMesh, Set<Long> changed, long now) {
    List<Long> changedHere = ofOneMesh.stream().filter(changed::contains).toList();
    for (long id : ofOneMesh) {
      Finding each = all.get(id);
      if (each.cause().isEmpty() && each.foundAt() > now - MINUTE) {
        incidents
            .causeOf(
                each, (changed.contains(id) ? ofOneMesh : changedHere).stream().map(all::get), all)
            .ifPresent(
                cause -> move(each.inIncident(cause.incident(), OptionalLong.of(cause.id()))));
      }
    }
  }

  /** Stores a finding, and moves its consequences to its incident. */
  private void move(Finding moved) {
    put(moved);
    for (Finding each : consequencesOf(moved.id())) {
      move(each.inIncident(moved.incident(), each.cause()));
    }
  }

  private List<Finding> consequencesOf(long id) {
    return all.values().stream().filter(each -> each.cause().equals(OptionalLong.of(id))).toList();
  }

  /** All findings, oldest first. */
  public List<Finding> findings() {
    return List.copyOf(all.values());
  }
}
