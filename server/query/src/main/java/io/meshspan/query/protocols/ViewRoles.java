package io.meshspan.query.protocols;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.store.node.NodeKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** The roles that nodes report in {@code mesh.view}. Each side of a split has a coordinator. */
final class ViewRoles {
  private static final String COORDINATOR = "coordinator";
  private static final String MEMBER = "member";

  private ViewRoles() {}

  /** The role of a view's sender. */
  static String stateOf(SpanFields view, NodeNames.Sender sender) {
    String self =
        Stream.of(
                view.text(AttributeNames.MESH_MEMBER_ID),
                sender.nodeId(),
                sender.process().nodeId())
            .filter(id -> !id.isEmpty())
            .findFirst()
            .orElse(sender.process().service());
    return view.text(AttributeNames.MESH_COORDINATOR_ID).equals(self) ? COORDINATOR : MEMBER;
  }

  /** Roles such as {@code coordinator, 3 members}. They name the group if a mesh has several. */
  static Map<NodeKey, List<String>> of(List<Activity> activities) {
    Map<NodeKey, List<String>> roles = new HashMap<>();
    var views = activities.stream().filter(each -> each.is(Activity.VIEW));
    for (List<Activity> ofMesh : views.collect(groupingBy(it -> it.node().mesh())).values()) {
      var groups = new TreeMap<>(ofMesh.stream().collect(groupingBy(it -> it.type().group())));
      groups.forEach(
          (name, all) ->
              add(all, groups.size() > 1 && !name.isEmpty() ? " of " + name : "", roles));
    }
    return roles;
  }

  private static void add(List<Activity> views, String ofGroup, Map<NodeKey, List<String>> roles) {
    long now = views.stream().mapToLong(Activity::last).max().orElseThrow();
    BinaryOperator<Activity> newer = BinaryOperator.maxBy(Comparator.comparingLong(Activity::last));
    for (Activity view : views.stream().collect(toMap(Activity::node, it -> it, newer)).values()) {
      long size = view.number().orElse(0);
      String role =
          now - view.last() > ReportedLeader.SILENCE
              ? "former member" + ofGroup
              : view.type().state() + ofGroup + ", " + size + (size == 1 ? " member" : " members");
      roles.computeIfAbsent(view.node(), any -> new ArrayList<>()).add(role);
    }
  }
}
