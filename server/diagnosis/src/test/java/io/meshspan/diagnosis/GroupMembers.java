package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.util.List;
import java.util.stream.Stream;

/**
 * Simulated members that report their group's state once a second, as a profile's hooks do. Nodes
 * are letters, such as {@code a}, which their peers list by address.
 */
final class GroupMembers {
  final Scene scene = new Scene();
  private int pid;

  /** Starts a new process for each node. */
  void start(String service, String nodes) {
    for (String node : each(nodes)) {
      scene.describe(
          node, "service.name", service, "service.instance.id", node, "process.pid", "" + ++pid);
    }
  }

  void stop(String nodes, int at) {
    each(nodes).forEach(node -> scene.span(node, "mesh.node_stop", at).add());
  }

  /** All these nodes see just each other, and the first is their coordinator. */
  void view(int from, int to, String nodes) {
    for (int second = from; second < to; second++) {
      for (String node : each(nodes)) {
        scene
            .span(node, "mesh.view", second)
            .with("mesh.group.id", "sessions")
            .with("mesh.view.id", from)
            .with("mesh.member.id", address(node))
            .with("mesh.coordinator.id", address(nodes.substring(0, 1)))
            .with("mesh.members", each(nodes).stream().map(GroupMembers::address).toList())
            .add();
      }
    }
  }

  /** These nodes follow a leader, or none if it is "". The voters are a, b and c. */
  void raft(int from, int to, String group, String nodes, int term, String leader) {
    raft(from, to, group, nodes, term, leader, "abc");
  }

  void raft(int from, int to, String group, String nodes, int term, String leader, String voters) {
    for (int second = from; second < to; second++) {
      for (String node : each(nodes)) {
        scene
            .span(node, "raft.status", second)
            .with("raft.group.id", group)
            .with("raft.term", term)
            .with("raft.role", node.equals(leader) ? "leader" : "follower")
            .with("mesh.member.id", address(node))
            .with("raft.leader.id", leader.isEmpty() ? "" : address(leader))
            .with("raft.voters", each(voters).stream().map(GroupMembers::address).toList())
            .add();
      }
    }
  }

  private static List<String> each(String nodes) {
    return List.of(nodes.split("", nodes.length()));
  }

  private static String address(String node) {
    return node + ".example:7800";
  }

  /** For each incident, its root's kind and confidence, and the kinds of its other findings. */
  List<String> incidents() {
    return describe(scene.findings());
  }

  static List<String> describe(List<Finding> findings) {
    return Incident.of(findings).stream()
        .map(
            each ->
                String.join(
                    " < ",
                    Stream.concat(
                            Stream.of(each.root().report())
                                .map(root -> root.kind() + " (" + root.confidence().text() + ")"),
                            each.findings().stream()
                                .filter(it -> it.id() != each.root().id())
                                .map(it -> it.report().kind()))
                        .toList()))
        .toList();
  }

  Finding only(String kind) {
    List<Finding> found =
        scene.findings().stream().filter(each -> each.report().kind().equals(kind)).toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  /** The clusters' figures at the end, such as {@code 2/3 (1 voter down)}. */
  List<String> figures() {
    Replay replay = scene.replay(DiagnosisSettings.DEFAULTS);
    replay.run();
    return replay.vitals().all().stream()
        .filter(each -> each.isCluster())
        .flatMap(each -> each.figures().stream())
        .map(
            it ->
                it.text() + (it.problem().isEmpty() ? "" : ": " + it.problem() + ", " + it.level()))
        .toList();
  }
}
