package io.meshspan.diagnosis.finding;

import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What makes two reports the same finding. */
public record Topic(MeshId mesh, String kind, List<Subject> subjects) {
  /** The kinds of one absence, before and after its cause is known. */
  public static final Set<String> ABSENCE = Set.of("silent", "kill", "pause");

  public Topic {
    subjects = List.copyOf(subjects);
  }

  public static Topic of(MeshId mesh, String kind, Subject subject) {
    return new Topic(mesh, kind, List.of(subject));
  }

  /** Equal for all kinds that one finding can have over time. */
  public Topic stable() {
    return isAbsence() ? new Topic(mesh, "silent", subjects) : this;
  }

  public boolean isAbsence() {
    return ABSENCE.contains(kind);
  }

  /** Whether both are of one mesh, and are about all of it or have a node in common. */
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
