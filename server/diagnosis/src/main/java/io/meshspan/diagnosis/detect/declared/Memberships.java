package io.meshspan.diagnosis.detect.declared;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.diagnosis.topology.node.Nodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Divides the nodes that use one group's name into clusters. Two nodes are in one cluster if lists
 * of members have ever connected them.
 */
final class Memberships {
  /** A listed ID may have become a known node in this time. */
  private static final long REFRESH = 5 * SECOND;

  /** IDs may change with each restart. They are forgotten at this number; their nodes are not. */
  private static final int MAX_ENTRIES = 10_000;

  /** The number of the cluster of each node, and of each {@link Id}. */
  private final Map<Object, Integer> clusters = new HashMap<>();

  private int lastNumber;

  /** An ID means something only within its service, unless it names a node. */
  private record Id(String service, String text) {}

  /** Takes the IDs that a process lists. The processes of a service that list none are together. */
  void add(ComparedProcess sender, List<String> ids, Nodes nodes, long now) {
    if (ids.equals(sender.listed) && now - sender.listedAt < REFRESH) {
      return;
    }
    sender.listed = ids;
    sender.listedAt = now;
    if (clusters.size() > MAX_ENTRIES) {
      clusters.keySet().removeIf(each -> !(each instanceof Node known) || known.isRetired());
    }
    Node node = sender.run.node();
    List<Node> peers = ids.stream().flatMap(id -> nodes.find(node, id).stream()).toList();
    peers.forEach(each -> join(node, each));
    (ids.isEmpty() ? List.of("") : ids).forEach(id -> join(node, new Id(sender.run.service(), id)));
    // A list that was cut, or whose IDs name no node, says nothing about its sender.
    sender.isOutsider =
        !peers.isEmpty() && !peers.contains(node) && ids.size() < Attributes.MAX_TEXTS;
  }

  /** Connects the nodes of an alert, which an earlier run of the backend may have raised. */
  void addOfAlert(Node node) {
    join(node, new Id("", "alert"));
  }

  private void join(Node node, Object other) {
    Integer own = clusters.computeIfAbsent(node, any -> ++lastNumber);
    Integer theirs = clusters.putIfAbsent(other, own);
    if (theirs != null && !theirs.equals(own)) {
      clusters.replaceAll((any, number) -> Objects.equals(number, own) ? theirs : number);
    }
  }

  /** Equal for the nodes of one cluster, and for all nodes of an invariant without lists. */
  int clusterOf(ReportedValue value) {
    return clusters.getOrDefault(value.node(), 0);
  }
}
