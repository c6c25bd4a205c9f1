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
 * @param incident the id of the incident's first finding
 * @param cause the id of the finding that explains this one
 * @param changes related changes shortly before it began
 */
public record Finding(
    long id,
    FindingReport report,
    long foundAt,
    FindingState state,
    long incident,
    OptionalLong cause,
    List<Change> changes) {
  public Finding {
    changes = List.copyOf(changes);
  }

  public boolean isOpen() {
    return state.isOpen();
  }

  /** Empty while it is open. */
  public OptionalLong until() {
    return state.until();
  }

  /** Since when it is unverified. If it has ended, nothing showed a recovery. */
  public OptionalLong noDataSince() {
    return state.noDataSince();
  }

  /** Whether late spans disproved it; it is then ended and removed. */
  public boolean isWithdrawn() {
    return state.phase() == FindingState.Phase.WITHDRAWN;
  }

  /** Whether an operator may accept it: it deviates from a baseline, or nothing verifies it. */
  public boolean isAcceptable() {
    return isOpen()
        && !report.findingKey().isAboutSilence()
        && (noDataSince().isPresent()
            || report.criteria().stream().anyMatch(Criterion::isBaseline));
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
    return new Finding(id, newer, foundAt, state, incident, cause, changes);
  }

  /** It never ends before it began. */
  Finding after(FindingState.Event event, long at, String by) {
    long time = event == FindingState.Event.UNKNOWN ? at : Math.max(at, report.since());
    return new Finding(id, report, foundAt, state.after(event, time, by), incident, cause, changes);
  }

  Finding after(List<Change> others) {
    return new Finding(id, report, foundAt, state, incident, cause, others);
  }

  public Finding inIncident(long other, OptionalLong newCause) {
    return new Finding(id, report, foundAt, state, other, newCause, changes);
  }
}
