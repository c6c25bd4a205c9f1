package io.meshspan.diagnosis.finding;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An ongoing or past fault.
 *
 * @param id counts from 1
 * @param foundAt when it was first reported
 * @param until empty while it is open
 * @param incident the id of the incident's first finding
 * @param cause the id of the finding that explains this one
 * @param changes related changes shortly before it began
 * @param isWithdrawn whether late spans disproved it; it is then ended and removed
 * @param noDataSince since when its source has been silent. If the finding has ended, nothing
 *     showed a recovery.
 */
public record Finding(
    long id,
    FindingReport report,
    long foundAt,
    OptionalLong until,
    long incident,
    OptionalLong cause,
    List<Change> changes,
    boolean isWithdrawn,
    OptionalLong noDataSince) {
  public Finding {
    changes = List.copyOf(changes);
  }

  /** Creates a finding whose source sends data. */
  public Finding(
      long id,
      FindingReport report,
      long foundAt,
      OptionalLong until,
      long incident,
      OptionalLong cause,
      List<Change> changes,
      boolean isWithdrawn) {
    this(id, report, foundAt, until, incident, cause, changes, isWithdrawn, OptionalLong.empty());
  }

  public boolean isOpen() {
    return until.isEmpty();
  }

  /** Whether it is not silenced, and has no cause whose alert would stand for it. */
  public boolean alertsByItself(Set<Long> silenced) {
    return !silenced.contains(id) && (cause.isEmpty() || silenced.contains(cause.getAsLong()));
  }

  /** The number of its notes with evidence. They may arrive after the finding has opened. */
  public long evidenceNoteCount() {
    return notes(Note.Type.EVIDENCE).count();
  }

  /** What its notes name as its cause, without their figures. */
  public List<String> culprits() {
    return notes(Note.Type.CAUSE).map(Note::gist).toList();
  }

  /** Its notes of one type. */
  public Stream<Note> notes(Note.Type type) {
    return report.notes().stream().filter(each -> each.type() == type);
  }

  Finding reportedAs(FindingReport newer) {
    OptionalLong none = OptionalLong.empty();
    return new Finding(
        id, newer, foundAt, none, incident, cause, changes, false, isOpen() ? noDataSince : none);
  }

  Finding withNoDataSince(OptionalLong time) {
    return new Finding(id, report, foundAt, until, incident, cause, changes, false, time);
  }

  Finding after(List<Change> others) {
    return new Finding(id, report, foundAt, until, incident, cause, others, false, noDataSince);
  }

  Finding endedAt(long time) {
    OptionalLong end = OptionalLong.of(Math.max(time, report.since()));
    return new Finding(id, report, foundAt, end, incident, cause, changes, false, noDataSince);
  }

  Finding withdrawn() {
    OptionalLong end = OptionalLong.of(until.orElse(report.since()));
    return new Finding(id, report, foundAt, end, incident, cause, changes, true);
  }

  Finding inIncident(long other, OptionalLong newCause) {
    return new Finding(id, report, foundAt, until, other, newCause, changes, false, noDataSince);
  }
}
