package io.meshspan.query.protocols;

import static io.meshspan.query.protocols.StoredSpans.resource;
import static io.meshspan.query.protocols.StoredSpans.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.SpanPredicate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class ViewRolesTest {
  @AutoClose private final StoredSpans stored = new StoredSpans();

  /** The nodes have no node ID, and list each other by other IDs. The first one coordinates. */
  private void views(int from, int to, String group, String... ids) {
    for (int second = from; second <= to; second++) {
      for (String id : ids) {
        stored.add(
            second,
            resource("service.name=cache service.instance.id=pod-" + id),
            Activity.VIEW,
            "mesh.group.id=%s mesh.member.id=%s mesh.coordinator.id=%s mesh.members=[%s]"
                .formatted(group, id, ids[0], String.join(",", ids)));
      }
    }
  }

  private List<String> roles() {
    return NodeRoles.of(stored.queries(), until(900)).nodes().stream()
        .map(node -> String.join("; ", node.roles()))
        .toList();
  }

  @Test
  void eachSideOfASplitHasACoordinatorUntilTheMerge() {
    views(1, 10, "web", "a", "b", "c");
    views(11, 20, "web", "a", "b");
    views(11, 20, "web", "c");
    assertThat(roles())
        .containsExactly("coordinator, 2 members", "member, 2 members", "coordinator, 1 member");

    views(21, 22, "web", "a", "b", "c");
    assertThat(roles())
        .containsExactly("coordinator, 3 members", "member, 3 members", "member, 3 members");
  }

  @Test
  void aCoordinatorThatReportsNoMoreIsAFormerMember() {
    views(1, 10, "web", "a", "b");
    views(11, 30, "web", "b");

    assertThat(roles()).containsExactly("former member", "coordinator, 1 member");
  }

  @Test
  void severalGroupsAreNamed() {
    views(1, 3, "web", "a", "b");
    views(1, 3, "jobs", "b", "a");

    assertThat(roles()).startsWith("member of jobs, 2 members; coordinator of web, 2 members");
  }

  @Test
  void withoutAMemberIdTheNodeIdCounts() {
    stored.add(
        1,
        resource("service.name=cache mesh.node.id=n1"),
        Activity.VIEW,
        "mesh.coordinator.id=n1 mesh.members=[n1]");

    assertThat(roles()).containsExactly("coordinator, 1 member");
  }

  @Test
  void sumsCountTheMembers() {
    views(1, 1, "web", "a", "b", "c");
    List<String> values = List.of("mesh.members");
    SumsQuery query =
        new SumsQuery(until(9), Set.of(), SpanPredicate.anything(), List.of(), values, 1, 100, 0);

    assertThat(SpanSums.of(stored.queries(), query).series())
        .map(series -> series.cells().get(0).values().get("mesh.members").last())
        .containsExactly(3.0, 3.0, 3.0);
  }
}
