package io.meshspan.backend.alerting;

import io.meshspan.backend.alerting.Notification.Event;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when incidents fire and when they are resolved. An incident fires while it has an open
 * finding that is confident enough and not silenced. An incident that never fired is never
 * resolved. Not thread-safe.
 */
final class AlertTracker {
  /** A partition of a large mesh has hundreds of consequences. */
  private static final int MAX_ALERTS = 20;

  /** Open findings before those that have ended, and causes before their consequences. */
  private static final Comparator<Finding> MOST_RELEVANT_FIRST =
      Comparator.comparing((Finding each) -> !each.isOpen())
          .thenComparing(each -> each.cause().isPresent())
          .thenComparingLong(Finding::id);

  private final Confidence threshold;
  private final Map<Long, AlertGroup> firing = new LinkedHashMap<>();

  /**
   * The most evidence notes that a firing incident has had, so that one that returns is no news.
   */
  private final Map<Long, Long> notesSent = new HashMap<>();

  private Set<Long> belowThreshold = Set.of();
  private long lastId;

  /**
   * @param restored the groups that were firing at the end of an earlier run
   * @param known the findings of earlier runs
   */
  AlertTracker(Confidence threshold, List<AlertGroup> restored, List<Finding> known) {
    this.threshold = threshold;
    restored.forEach(group -> firing.put(group.incident(), group));
    this.lastId = known.stream().mapToLong(Finding::id).max().orElse(0);
  }

  List<AlertGroup> firing() {
    return List.copyOf(firing.values());
  }

  /**
   * Compares the findings with the firing alerts.
   *
   * @param silenced ids of findings
   * @return every incident that fires or is resolved, in delivery order
   */
  List<Notification> update(List<Finding> findings, Set<Long> silenced) {
    Map<Long, Finding> byId = new HashMap<>();
    findings.forEach(each -> byId.put(each.id(), each));
    Map<Long, List<Finding>> incidents = toReport(findings, silenced);
    List<Notification> notifications = new ArrayList<>();
    for (AlertGroup before : firing()) {
      List<Finding> current = incidents.remove(before.incident());
      AlertGroup group = refresh(before, byId);
      Notification next =
          current != null && current.get(0).isOpen()
              ? continueFiring(before.headline(), group, current)
              : new Notification(reasonToResolve(group, byId, silenced), group);
      notifications.add(next);
      firing.compute(group.incident(), (id, old) -> next.event().isFiring() ? next.group() : null);
    }
    incidents.forEach(
        (incident, current) -> {
          AlertGroup group =
              new AlertGroup(incident, withAlertsFor(List.of(), current), current.get(0));
          notifications.add(
              new Notification(Event.BEGAN, group, truncated(group.alerts(), current)));
          if (group.headline().isOpen()) {
            firing.put(incident, group);
          } else {
            notifications.add(new Notification(Event.ENDED, group));
          }
        });
    notesSent.keySet().retainAll(firing.keySet());
    return notifications;
  }

  /** Groups by incident the open findings, and the causes that ended before they could fire. */
  private Map<Long, List<Finding>> toReport(List<Finding> findings, Set<Long> silenced) {
    Map<Long, List<Finding>> incidents = new LinkedHashMap<>();
    Set<Long> below = new HashSet<>();
    for (Finding each : findings) {
      boolean isNew = each.id() > lastId || belowThreshold.contains(each.id());
      boolean isDue = each.isOpen() || (isNew && each.cause().isEmpty() && !each.isWithdrawn());
      if (isDue && each.report().confidence().compareTo(threshold) < 0) {
        if (each.isOpen()) {
          below.add(each.id());
        }
      } else if (isDue && !silenced.contains(each.id())) {
        incidents.computeIfAbsent(each.incident(), id -> new ArrayList<>()).add(each);
      }
    }
    belowThreshold = below;
    lastId = Math.max(lastId, findings.stream().mapToLong(Finding::id).max().orElse(0));
    incidents.values().forEach(each -> each.sort(MOST_RELEVANT_FIRST));
    return incidents;
  }

  private static AlertGroup refresh(AlertGroup group, Map<Long, Finding> byId) {
    Finding headline = group.headline();
    List<Alert> alerts = new ArrayList<>();
    for (Alert alert : group.alerts()) {
      Finding now = byId.get(alert.finding().id());
      alerts.add(now != null && alert.isAbout(now) ? alert.with(now) : alert);
    }
    Finding now = byId.get(headline.id());
    boolean isSame = now != null && Alert.isSame(now, headline);
    return new AlertGroup(group.incident(), alerts, isSame ? now : headline);
  }

  /**
   * Updates a firing incident. A consequence that outlasts its cause does not become the headline.
   */
  private Notification continueFiring(Finding before, AlertGroup group, List<Finding> current) {
    Finding top = current.get(0);
    Finding headline = top.cause().isEmpty() ? top : group.headline();
    long sent = notesSent.merge(group.incident(), before.evidenceNoteCount(), Math::max);
    boolean isChanged =
        headline.isOpen()
            && (!headline.report().kind().equals(before.report().kind())
                || headline.report().confidence() != before.report().confidence()
                || headline.noDataSince().isPresent() != before.noDataSince().isPresent()
                || headline.evidenceNoteCount() > sent);
    List<Alert> alerts = isChanged ? withAlertsFor(group.alerts(), current) : group.alerts();
    return new Notification(
        isChanged ? Event.CHANGED : Event.CONTINUES,
        new AlertGroup(group.incident(), alerts, headline),
        isChanged ? truncated(alerts, current) : 0);
  }

  private static long truncated(List<Alert> alerts, List<Finding> findings) {
    return findings.stream()
        .filter(each -> alerts.stream().noneMatch(it -> it.isAbout(each)))
        .count();
  }

  private static List<Alert> withAlertsFor(List<Alert> alerts, List<Finding> findings) {
    List<Alert> all = new ArrayList<>(alerts);
    for (Finding each : findings) {
      if (all.size() < MAX_ALERTS && alerts.stream().noneMatch(alert -> alert.isAbout(each))) {
        all.add(Alert.of(each));
      }
    }
    return all;
  }

  private static Event reasonToResolve(
      AlertGroup group, Map<Long, Finding> byId, Set<Long> silenced) {
    Finding headline = group.headline();
    if (headline.isWithdrawn() || !headline.equals(byId.get(headline.id()))) {
      return Event.WITHDRAWN;
    }
    if (headline.incident() != group.incident()) {
      return Event.MERGED;
    }
    return headline.isOpen() && silenced.contains(headline.id()) ? Event.SILENCED : Event.ENDED;
  }
}
