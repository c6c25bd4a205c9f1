package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.support.Times.NEVER;

import io.meshspan.diagnosis.finding.FindingState.Event;
import io.meshspan.diagnosis.support.BoundedMap;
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
import java.util.stream.Stream;

/**
 * Stores a bounded number of open and ended findings, by id and by key. Only {@link FindingLog} and
 * {@link CauseLinks} change them.
 */
public final class FindingHistory {
  private static final int MAX_FINDINGS = 1_000;

  private static final int MAX_PAST_ALERTS = 20_000;

  private static final int MAX_WITHDRAWN = 200;

  private final Map<Long, Finding> all = new LinkedHashMap<>();
  private final Map<FindingKey, Long> latestIds = new HashMap<>();
  private final Set<Long> updated = new LinkedHashSet<>();
  private final List<Finding> withdrawn = new ArrayList<>();
  private final List<Finding> pastWithdrawn = new ArrayList<>();

  /** When a merged finding began according to this backend's rules, by id. */
  private final Map<Long, Long> ownSince = new HashMap<>();

  /** Until when alerts lasted that were dropped, evicted, or followed by another finding. */
  private final BoundedMap<FindingKey, Long> pastAlerts =
      new BoundedMap<>(MAX_PAST_ALERTS, until -> until, () -> {});

  private final CauseLinks links = new CauseLinks(all, this::put);
  private long lastId;

  static FindingKey keyOf(Finding finding) {
    return finding.report().findingKey().stable();
  }

  /** Adds a finding of an earlier run. */
  void restore(Finding stored) {
    lastId = Math.max(lastId, stored.id());
    if (stored.isWithdrawn()) {
      pastWithdrawn.add(stored);
    } else {
      all.put(stored.id(), stored);
      latestIds.put(keyOf(stored), stored.id());
    }
  }

  /** Forgets all findings, but not until when past alerts lasted. */
  void clear() {
    all.clear();
    links.forgetNewAlerts();
    latestIds.clear();
    updated.clear();
    withdrawn.clear();
    pastWithdrawn.clear();
    ownSince.clear();
    lastId = 0;
  }

  void onMerged(FindingMerger merger) {
    ownSince.putAll(merger.ownSince());
    updated.addAll(merger.addedIds());
    merger.addedIds().forEach(links::onChanged);
  }

  boolean beganAt(Finding finding, long since) {
    return finding.report().since() == since || Objects.equals(ownSince.get(finding.id()), since);
  }

  long nextId() {
    return lastId + 1;
  }

  /** Adds a firing finding, and returns its id. */
  long add(FindingReport report, long incident, List<Change> before, long now) {
    long id = ++lastId;
    latest(report.findingKey())
        .ifPresent(each -> rememberAlert(each.report(), each.until().orElse(now)));
    latestIds.put(report.findingKey().stable(), id);
    put(new Finding(id, report, now, FindingState.FIRING, incident, OptionalLong.empty(), before));
    if (all.size() > MAX_FINDINGS) {
      Quotas.toEvict(all.values()).ifPresent(this::evict);
    }
    return id;
  }

  private void evict(Finding ended) {
    rememberAlert(ended.report(), ended.until().orElseThrow());
    remove(ended);
  }

  private void remove(Finding finding) {
    all.remove(finding.id());
    ownSince.remove(finding.id());
    latestIds.remove(keyOf(finding), finding.id());
  }

  /** Stores a finding, and counts it as changed. */
  void put(Finding finding) {
    all.put(finding.id(), finding);
    updated.add(finding.id());
    links.onChanged(finding.id());
  }

  /** Replaces the report of a finding, which does not count as changed. */
  void setReport(Finding finding, FindingReport report) {
    all.put(finding.id(), finding.reportedAs(report));
  }

  void widen(long id, FindingKey narrow, FindingKey wide) {
    latestIds.remove(narrow);
    latestIds.put(wide, id);
    Finding finding = all.get(id);
    put(finding.reportedAs(finding.report().about(wide)));
  }

  void withdraw(Finding finding) {
    remove(finding);
    Finding disproved = finding.after(Event.DISPROVED, NEVER, "");
    withdrawn.add(disproved);
    pastWithdrawn.add(disproved);
    if (pastWithdrawn.size() > MAX_WITHDRAWN) {
      pastWithdrawn.remove(pastWithdrawn.get(0).id() == lastId ? 1 : 0);
    }
    links.release(finding.id());
  }

  /** Returns the findings that were withdrawn or have changed since the last call. */
  List<Finding> takeChanged() {
    if (updated.isEmpty() && withdrawn.isEmpty()) {
      return List.of();
    }
    List<Finding> changed =
        Stream.concat(withdrawn.stream(), updated.stream().filter(all::containsKey).map(all::get))
            .toList();
    updated.clear();
    withdrawn.clear();
    return changed;
  }

  void rememberAlert(FindingReport report, long until) {
    FindingKey key = report.findingKey().stable();
    if (!report.isHint() && !hasPastAlertSince(key, until)) {
      pastAlerts.remove(key);
      var unused = pastAlerts.getOrAdd(key, any -> until, until);
    }
  }

  private boolean hasPastAlertSince(FindingKey key, long since) {
    Long until = pastAlerts.get(key);
    return until != null && until > since;
  }

  /** Whether an alert with this key lasted beyond this time, even if a quota dropped it. */
  public boolean hasAlertedSince(FindingKey findingKey, long since) {
    return hasPastAlertSince(findingKey.stable(), since)
        || latest(findingKey)
            .filter(each -> !each.report().isHint() && each.until().orElse(Long.MAX_VALUE) > since)
            .isPresent();
  }

  /** Returns the latest finding with this key, with its end and its cause. */
  public Optional<Finding> latest(FindingKey findingKey) {
    return Optional.ofNullable(latestIds.get(findingKey.stable())).map(all::get);
  }

  /** Returns -1 if no finding has this key. */
  long latestId(FindingKey findingKey) {
    return latestIds.getOrDefault(findingKey.stable(), -1L);
  }

  /** Returns null if the finding is no longer kept. */
  Finding get(long id) {
    return all.get(id);
  }

  CauseLinks links() {
    return links;
  }

  /** The latest withdrawn findings. They keep their links working, and their ids from reuse. */
  public List<Finding> withdrawn() {
    return List.copyOf(pastWithdrawn);
  }

  /** All findings, oldest first. */
  public List<Finding> findings() {
    return List.copyOf(all.values());
  }
}
