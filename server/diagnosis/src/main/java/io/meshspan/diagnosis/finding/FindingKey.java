package io.meshspan.diagnosis.finding;

import io.meshspan.model.names.KindNames;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Identifies a finding: reports with equal keys update the same finding. */
public record FindingKey(MeshId mesh, String kind, List<Subject> subjects) {
  /**
   * The kinds of a node's absence. {@code silent} becomes {@code kill} or {@code pause} once the
   * cause is known.
   */
  public static final Set<String> ABSENCE =
      Set.of(KindNames.SILENT, KindNames.KILL, KindNames.PAUSE);

  public FindingKey {
    subjects = List.copyOf(subjects);
  }

  public static FindingKey of(MeshId mesh, String kind, Subject subject) {
    return new FindingKey(mesh, kind, List.of(subject));
  }

  /**
   * Returns a key that stays the same when the kind of an absence changes, or when a slow link
   * turns out to be its callee's fault.
   */
  public FindingKey stable() {
    if (subjects.size() > 1 && kind.equals(KindNames.SLOW_CALLS)) {
      return of(mesh, kind, subjects.get(0));
    }
    return isAbsence() ? new FindingKey(mesh, KindNames.SILENT, subjects) : this;
  }

  public boolean isAbsence() {
    return ABSENCE.contains(kind);
  }

  /** Whether the fault is that a whole source sends nothing. */
  public boolean isLackOfData() {
    return kind.equals(KindNames.NO_DATA) || kind.equals(KindNames.LOST_CLUSTER);
  }

  /** Whether the fault is that a node or a whole source sends nothing. */
  public boolean isAboutSilence() {
    return isAbsence() || isLackOfData();
  }

  public Stream<String> nodes() {
    return subjects.stream().flatMap(subject -> subject.nodes().stream());
  }

  /** Whether its service suffers from another's fault, and has none of its own. */
  public boolean isOnlyAffected() {
    return kind.equals(KindNames.AFFECTED_SERVICE);
  }
}
