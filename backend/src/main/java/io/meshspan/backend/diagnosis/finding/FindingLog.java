package io.meshspan.backend.diagnosis.finding;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The latest findings. A report opens a finding or confirms it. It ends with a counter-proof, or
 * when it is no longer reported. Not thread-safe.
 */
public final class FindingLog {
  static final int MAX_FINDINGS = 1_000;

  /** Leaves room for history while very many things are wrong. */
  static final int MAX_OPEN = 500;

  private static final int MAX_CHANGES = 200;
  private static final long EXPIRY = Duration.ofSeconds(20).toNanos();
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  private final Incidents incidents;
  private final Map<Long, Finding> all = new LinkedHashMap<>();
  private final Map<Key, Open> open = new HashMap<>();
  private final Deque<Change> changes = new ArrayDeque<>();
  private final Set<Long> updated = new LinkedHashSet<>();
  private long lastId;
  private long dropped;

  private record Key(String kind, List<String> subjects) {
    Key {
      kind = Report.SILENCE.contains(kind) ? "silent" : kind;
    }

    static Key of(Report report) {
      return new Key(report.kind(), report.subjects());
    }
  }

  private record Open(long id, long reportedAt, long expiresAt) {}

  public FindingLog(FindingKinds kinds) {
    this.incidents = new Incidents(kinds);
  }

  /** Adds the findings of an earlier run. Open ones have a minute to be confirmed. */
  public void restore(List<Finding> stored, long savedAt, long now) {
    for (Finding each : stored) {
      all.put(each.id(), each);
      lastId = Math.max(lastId, each.id());
      if (each.isOpen()) {
        open.put(Key.of(each.report()), new Open(each.id(), savedAt, now + MINUTE));
      }
    }
  }

  /** Opens a finding, or updates the open one with this kind and these subjects. */
  public void report(Report report, long now) {
    Key key = Key.of(report);
    Open known = open.get(key);
    if (known == null && open.size() >= MAX_OPEN) {
      dropped++;
      return;
    }
    long id =
        known != null
            ? update(all.get(known.id()), report)
            : reopen(report, now).orElseGet(() -> add(report, now));
    open.put(key, new Open(id, now, now + EXPIRY));
  }

  /**
   * Continues a finding that has just ended, after this fault began: its counter-proof was a span
   * that arrived late. A node that was silent has really been back.
   */
  private Optional<Long> reopen(Report report, long now) {
    for (Finding each : all.values()) {
      if (!Report.SILENCE.contains(report.kind())
          && Key.of(each.report()).equals(Key.of(report))
          && each.until().orElse(0) > Math.max(report.since(), now - EXPIRY)) {
        updated.add(each.id());
        return Optional.of(update(each.reopened(), report));
      }
    }
    return Optional.empty();
  }

  private long add(Report report, long now) {
    long id = ++lastId;
    long incident = id;
    for (Finding earlier : all.values()) {
      if (earlier.cause().isEmpty()
          && Key.of(earlier.report()).equals(Key.of(report))
          && earlier.until().orElse(now) > report.since() - MINUTE) {
        incident = earlier.incident(); // the same fault again
      }
    }
    put(
        new Finding(
            id,
            report,
            now,
            OptionalLong.empty(),
            incident,
            OptionalLong.empty(),
            changesBefore(report)));
    if (all.size() > MAX_FINDINGS) {
      all.values().stream()
          .filter(each -> !each.isOpen())
          .findFirst()
          .ifPresent(oldest -> all.remove(oldest.id()));
    }
    return id;
  }

  private long update(Finding finding, Report report) {
    Report old = finding.report();
    Report merged =
        new Report(
            report.kind(),
            old.subjects(),
            old.since(),
            Collections.max(List.of(old.confidence(), report.confidence())),
            report.sentence(),
            Stream.concat(old.traces().stream(), report.traces().stream()).toList());
    all.put(finding.id(), finding.with(merged));
    if (!old.kind().equals(merged.kind()) || old.confidence() != merged.confidence()) {
      updated.add(finding.id());
    }
    return finding.id();
  }

  private void put(Finding finding) {
    all.put(finding.id(), finding);
    updated.add(finding.id());
  }

  /** Ends a finding, if it is open. */
  public void end(String kind, List<String> subjects, long at) {
    Open ended = open.remove(new Key(kind, subjects));
    if (ended != null) {
      put(all.get(ended.id()).endedAt(at));
    }
  }

  public boolean isOpen(String kind, List<String> subjects) {
    return open.containsKey(new Key(kind, subjects));
  }

  /** The open findings. */
  public Stream<Report> open() {
    return open.values().stream().map(each -> all.get(each.id()).report());
  }

  public void changed(Change change) {
    changes.addLast(change);
    if (changes.size() > MAX_CHANGES) {
      changes.removeFirst();
    }
  }

  private List<Change> changesBefore(Report report) {
    // Changes of the mesh are votes, which alter what a contract accepts.
    return changes.stream()
        .filter(each -> each.at() < report.since() && each.at() > report.since() - MINUTE)
        .filter(
            each ->
                each.subject().equals(Report.MESH)
                    ? report.kind().equals("revert")
                    : !report.subjects().contains(Report.MESH)
                        && report.concerns(List.of(each.subject())))
        .sorted(Comparator.comparingLong(Change::at).reversed())
        .limit(3)
        .toList();
  }

  /**
   * Ends findings without recent reports, and links consequences to their causes.
   *
   * @return the findings that began or ended, or got another kind, confidence or incident
   */
  public List<Finding> settle(long now) {
    for (Map.Entry<Key, Open> each : List.copyOf(open.entrySet())) {
      if (each.getValue().expiresAt() < now) {
        end(each.getKey().kind(), each.getKey().subjects(), each.getValue().reportedAt());
      }
    }
    if (!updated.isEmpty()) {
      linkCauses(now);
    }
    List<Finding> changed = updated.stream().filter(all::containsKey).map(all::get).toList();
    updated.clear();
    return changed;
  }

  /** Compares only pairs in which one has changed: there may be a thousand findings. */
  private void linkCauses(long now) {
    Set<Long> changed = Set.copyOf(updated);
    for (Finding each : List.copyOf(all.values())) {
      if (each.cause().isEmpty() && each.foundAt() > now - MINUTE) {
        Collection<Finding> candidates =
            changed.contains(each.id())
                ? all.values()
                : changed.stream().map(all::get).filter(Objects::nonNull).toList();
        incidents.causeOf(each, candidates, all).ifPresent(cause -> attach(each, cause));
      }
    }
  }

  private void attach(Finding effect, Finding cause) {
    Finding attached = effect.causedBy(cause);
    put(attached);
    for (Finding each : List.copyOf(all.values())) {
      if (each.cause().equals(OptionalLong.of(effect.id()))) {
        attach(each, attached);
      }
    }
  }

  /** All findings, oldest first. */
  public List<Finding> findings() {
    return List.copyOf(all.values());
  }

  /** The number of reports that were dropped because too many findings were open. */
  public long dropped() {
    return dropped;
  }
}
