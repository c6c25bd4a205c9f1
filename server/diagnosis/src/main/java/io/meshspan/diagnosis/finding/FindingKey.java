package io.meshspan.diagnosis.finding;

import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Identifies a finding: reports with equal keys update the same finding. */
public record Topic(MeshId mesh, String kind, List<Subject> subjects) {
  /**
   * The kinds of a node's absence. {@code silent} becomes {@code kill} or {@code pause} once the
   * cause is known.
   */
  public static final Set<String> ABSENCE = Set.of("silent", "kill", "pause");

  public Topic {
    subjects = List.copyOf(subjects);
  }

  public static Topic of(MeshId mesh, String kind, Subject subject) {
    return new Topic(mesh, kind, List.of(subject));
  }

  /** Returns a key that stays the same when the kind of an absence changes. */
  public Topic stable() {
    return isAbsence() ? new Topic(mesh, "silent", subjects) : this;
  }

  public boolean isAbsence() {
    return ABSENCE.contains(kind);
  }

  /** Returns true if both are in one mesh and share a node, or one is about the whole mesh. */
  boolean overlaps(Topic other) {
    return mesh.equals(other.mesh)
        && (subjects.contains(Subject.Whole.MESH)
            || other.subjects.contains(Subject.Whole.MESH)
            || nodes().anyMatch(node -> other.nodes().anyMatch(node::equals)));
  }

  Stream<String> nodes() {
    return subjects.stream().flatMap(subject -> subject.nodes().stream());
  }
}
