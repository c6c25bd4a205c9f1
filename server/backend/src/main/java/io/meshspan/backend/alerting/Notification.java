package io.meshspan.backend.alerting;

import io.meshspan.diagnosis.finding.Severity;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.IncidentFields;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The state of an incident after an evaluation.
 *
 * @param truncated how many of its open findings have no alert in the group, which is full
 * @param beforeEscalation the group as it was, if its severity has just risen
 */
record Notification(
    Event event,
    AlertGroup group,
    IncidentFields fields,
    long truncated,
    Optional<AlertGroup> beforeEscalation) {
  Notification(Event event, AlertGroup group, IncidentFields fields) {
    this(event, group, fields, 0, Optional.empty());
  }

  /** Makes it an update if it only continues one of these incidents. */
  Notification updatedIf(Set<Long> incidents) {
    return event == Event.CONTINUES && incidents.contains(fields.incident().id())
        ? new Notification(Event.CHANGED, group, fields, truncated, beforeEscalation)
        : this;
  }

  /** An alert never de-escalates, although its incident may. */
  Severity severity() {
    return group.severity().orElse(fields.severity());
  }

  /** How its alert has ended, such as {@code accepted}; "" while it fires. */
  String outcome() {
    if (event != Event.ENDED) {
      return event.isFiring() ? "" : event.name().toLowerCase(Locale.ROOT);
    }
    Incident incident = fields.incident();
    if (incident.until().isEmpty()) {
      return "below threshold"; // what is still open is not confident enough for this receiver
    }
    return incident.state() == Incident.State.NO_DATA
        ? "closed without data"
        : incident.state().label();
  }

  /** What has happened to the incident. */
  enum Event {
    BEGAN,
    /** It has news: see {@link Announcements}. */
    CHANGED,
    CONTINUES,
    ENDED,
    SILENCED,
    /** Late spans have disproved it. */
    WITHDRAWN,
    /** It has turned out to be the consequence of another incident. */
    MERGED,
    /** An alert of a higher severity replaces it. */
    ESCALATED;

    boolean isFiring() {
      return this == BEGAN || this == CHANGED || this == CONTINUES;
    }
  }
}
