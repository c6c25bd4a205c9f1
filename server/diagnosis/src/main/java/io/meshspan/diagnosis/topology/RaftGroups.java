package io.meshspan.diagnosis.topology;

import io.meshspan.diagnosis.finding.Criterion;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.store.node.MeshId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** What the rules on a group's elections and those on its statuses must agree on. */
public final class RaftGroups {
  public static final int MAX_GROUPS = 10_000;
  private static final String GROUP = "group";

  /** The ID of each mesh's only group; empty if it has several. */
  private final Map<MeshId, Optional<String>> onlyGroup = new HashMap<>();

  private BiPredicate<MeshId, String> isReportedByElections = (mesh, id) -> false;

  /** Adds a group. The ID is "" if its spans have none. */
  public void add(MeshId mesh, String id) {
    if (onlyGroup.size() > MAX_GROUPS) {
      onlyGroup.clear();
    }
    onlyGroup.merge(mesh, Optional.of(id), (one, other) -> one.filter(id::equals));
  }

  /** The subjects of a group's findings. They name it only if its mesh has several groups. */
  public List<Subject> subjectsOf(MeshId mesh, String id) {
    return !id.isEmpty() && onlyGroup.getOrDefault(mesh, Optional.empty()).isEmpty()
        ? List.of(Subject.Whole.MESH, new Subject.OfGroup(id))
        : List.of(Subject.Whole.MESH);
  }

  /** Names the group in a finding, whose subjects depend on the other groups that are known. */
  public static Criterion criterionOf(String id) {
    return new Criterion("", GROUP, id, false);
  }

  /** The ID of a finding's group. If it is "", any group of its mesh may be meant. */
  public static String idOf(FindingReport finding) {
    return finding.criteria().stream()
        .filter(each -> each.name().equals(GROUP))
        .map(Criterion::value)
        .findAny()
        .orElse(finding.subjects().size() > 1 ? finding.subjects().get(1).text() : "");
  }

  public void setReportedByElections(BiPredicate<MeshId, String> predicate) {
    isReportedByElections = predicate;
  }

  /** Whether a group's election spans, which say more than its statuses, show it has no leader. */
  public boolean isReportedByElections(MeshId mesh, String id) {
    return isReportedByElections.test(mesh, id);
  }
}
