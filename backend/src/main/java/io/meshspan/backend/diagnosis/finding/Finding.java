package io.meshspan.backend.diagnosis.finding;

import java.util.List;
import java.util.OptionalLong;

/**
 * Something that is or was wrong.
 *
 * @param id counts from 1
 * @param foundAt when it was first reported
 * @param until empty while it lasts
 * @param incident the id of the incident's first finding
 * @param cause the id of the finding that explains this one
 * @param changes related changes in the minute before it began
 */
public record Finding(
    long id,
    Report report,
    long foundAt,
    OptionalLong until,
    long incident,
    OptionalLong cause,
    List<Change> changes) {
  public Finding {
    changes = List.copyOf(changes);
  }

  public boolean isOpen() {
    return until.isEmpty();
  }

  Finding with(Report newer) {
    return new Finding(id, newer, foundAt, until, incident, cause, changes);
  }

  Finding endedAt(long time) {
    OptionalLong end = OptionalLong.of(Math.max(time, report.since()));
    return new Finding(id, report, foundAt, end, incident, cause, changes);
  }

  Finding reopened() {
    return new Finding(id, report, foundAt, OptionalLong.empty(), incident, cause, changes);
  }

  Finding causedBy(Finding other) {
    return new Finding(
        id, report, foundAt, until, other.incident, OptionalLong.of(other.id), changes);
  }
}
