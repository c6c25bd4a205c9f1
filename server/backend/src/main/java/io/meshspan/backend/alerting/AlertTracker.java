package io.meshspan.backend.alerting;

import io.meshspan.backend.alerting.Notification.Event;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentDescriber;
import io.meshspan.diagnosis.incident.IncidentFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** By the key of the group. */
  private final Map<String, Announcements> announced = new HashMap<>();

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
  List<Notification> update(
      List<Finding> findings, Set<Long> silenced, IncidentDescriber describer) {
    Map<Long, Finding> byId = new HashMap<>();
    findings.forEach(each -> byId.put(each.id(), each));
    Map<Long, Incident> incidents = new HashMap<>();
    Incident.of(findings).forEach(each -> incidents.put(each.id(), each));
    Map<Long, List<Finding>> due = toReport(findings, silenced);
    List<Notification> notifications = new ArrayList<>();
    for (AlertGroup before : firing()) {
      AlertGroup group = refresh(before, byId);
      long id = incidentOf(group, due);
      List<Finding> current = due.remove(id);
      Notification next;
      if (isOpen(current)) {
        Incident alerting = alertingPart(incidents.get(id), current.get(0), silenced);
        next = continueFiring(before, group, current, describer.describe(alerting));
      } else {
        Event reason = reasonToResolve(group, byId, silenced);
        boolean isGone = reason == Event.WITHDRAWN || reason == Event.MERGED;
        Incident last =
            isGone
                ? new Incident(id, List.of(group.headline()))
                : alertingPart(incidents.get(id), group.headline(), silenced);
        next = new Notification(reason, group, describer.describe(last));
        announced.remove(group.key());
      }
      notifications.add(next);
      if (id != before.incident() || !next.event().isFiring()) {
        firing.remove(before.incident());
      }
      if (next.event().isFiring()) {
        firing.put(id, next.group());
      }
    }
    due.forEach(
        (id, current) ->
            notifications.addAll(
                begin(
                    current,
                    describer.describe(
                        alertingPart(incidents.get(id), current.get(0), silenced)))));
    return notifications;
  }

  /**
   * Leaves out what is silenced. The lead replaces a root that is silenced, or a source that sends
   * again while others do not.
   */
  private static Incident alertingPart(Incident incident, Finding lead, Set<Long> silenced) {
    Finding root = incident.root();
    boolean lackData =
        root.report().findingKey().isLackOfData() && lead.report().findingKey().isLackOfData();
    if (silenced.contains(root.id()) || (lackData && !root.isOpen())) {
      return incident.ledBy(lead, silenced);
    }
    return new Incident(
        incident.id(),
        incident.findings().stream().filter(it -> !silenced.contains(it.id())).toList());
  }

  private static boolean isOpen(List<Finding> due) {
    return due != null && due.get(0).isOpen();
  }

  /** An alert follows its findings into another incident, unless that has an alert already. */
  private long incidentOf(AlertGroup group, Map<Long, List<Finding>> due) {
    long joined = group.headline().incident();
    boolean hasMoved = !isOpen(due.get(group.incident())) && isOpen(due.get(joined));
    return hasMoved && !firing.containsKey(joined) ? joined : group.incident();
  }

  private List<Notification> begin(List<Finding> current, IncidentFields fields) {
    Incident incident = fields.incident();
    List<Alert> alerts = withAlertsFor(List.of(), current, fields.severity());
    AlertGroup group =
        new AlertGroup(incident.id(), alerts, incident.root(), Optional.of(fields.severity()));
    Notification began =
        new Notification(Event.BEGAN, group, fields, truncated(alerts, current), Optional.empty());
    if (!isOpen(current)) {
      return List.of(began, new Notification(Event.ENDED, group, fields));
    }
    firing.put(incident.id(), group);
    return List.of(began);
  }

  /** Groups by incident the open findings, and the causes that ended before they could fire. */
  private Map<Long, List<Finding>> toReport(List<Finding> findings, Set<Long> silenced) {
    Map<Long, List<Finding>> incidents = new LinkedHashMap<>();
    Set<Long> below = new HashSet<>();
    for (Finding each : findings) {
      boolean isNew = each.id() > lastId || belowThreshold.contains(each.id());
      boolean isDue =
          each.isOpen() || (isNew && each.alertsByItself(silenced) && !each.isWithdrawn());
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
    return new AlertGroup(group.incident(), alerts, isSame ? now : headline, group.severity());
  }

  private Notification continueFiring(
      AlertGroup before, AlertGroup group, List<Finding> current, IncidentFields fields) {
    Announcements told =
        announced.computeIfAbsent(
            group.key(),
            key ->
                new Announcements(before.headline(), before.severity().orElse(fields.severity())));
    Finding root = fields.incident().root();
    boolean isEscalated = told.escalatesTo(fields.severity());
    var unused = told.addSilentSources(before.alerts().stream().map(Alert::finding));
    boolean hasNewSource = told.addSilentSources(current.stream().filter(Finding::isOpen));
    boolean isChanged =
        told.update(root)
            || isEscalated
            || hasNewSource
            || fields.incident().id() != before.incident();
    Optional<Severity> severity = isEscalated ? Optional.of(fields.severity()) : group.severity();
    List<Alert> alerts =
        isChanged
            ? withAlertsFor(group.alerts(), current, severity.orElse(fields.severity()))
            : group.alerts();
    return new Notification(
        isChanged ? Event.CHANGED : Event.CONTINUES,
        new AlertGroup(fields.incident().id(), alerts, root, severity),
        fields,
        isChanged ? truncated(alerts, current) : 0,
        isEscalated ? Optional.of(group) : Optional.empty());
  }

  private static long truncated(List<Alert> alerts, List<Finding> findings) {
    return findings.stream()
        .filter(each -> alerts.stream().noneMatch(it -> it.isAbout(each)))
        .count();
  }

  private static List<Alert> withAlertsFor(
      List<Alert> alerts, List<Finding> findings, Severity severity) {
    List<Alert> all = new ArrayList<>(alerts);
    for (Finding each : findings) {
      if (all.size() < MAX_ALERTS && alerts.stream().noneMatch(alert -> alert.isAbout(each))) {
        all.add(Alert.of(each, severity));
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
    return group.alerts().stream()
            .map(Alert::finding)
            .anyMatch(each -> each.isOpen() && silenced.contains(each.id()))
        ? Event.SILENCED
        : Event.ENDED;
  }
}
