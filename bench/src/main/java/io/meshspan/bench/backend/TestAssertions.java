package io.meshspan.bench.backend;

import static io.meshspan.api.history.OperationOutcome.OK;
import static io.meshspan.api.history.OperationType.READ;
import static io.meshspan.api.history.OperationType.WRITE;

import io.meshspan.api.Meshspan;
import io.meshspan.api.raft.RaftRole;
import io.meshspan.testing.MeshspanExtension;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The assertions of a test whose nodes have recorded Raft statuses and clients' calls. */
final class TestAssertions {
  private static final int SPANS_PER_GROUP = 100;

  private TestAssertions() {}

  /** Records this many spans, and returns the assertions by their names. */
  static Map<String, Runnable> of(int count) {
    MeshspanExtension spans = MeshspanExtension.create();
    List<Meshspan> nodes = Stream.of("n0", "n1", "n2").map(it -> spans.node(it).start()).toList();
    for (int i = 0; i < count / 2; i++) {
      Meshspan node = nodes.get(i % 3);
      String group = "g" + 2 * i / SPANS_PER_GROUP;
      RaftRole role = i % 3 == 0 ? RaftRole.LEADER : RaftRole.FOLLOWER;
      node.raft().status(1, role).leaderId("n0").groupId(group).commitIndex(i).close();
      var call = node.history().operation(group, i % 2 == 0 ? WRITE : READ);
      call.value("" + i / 2).version(i / 2).outcome(OK).close();
    }
    Map<String, Runnable> all = new LinkedHashMap<>();
    all.put("a typed span", () -> spans.assertThat().raft().status().hasRole(RaftRole.LEADER));
    all.put("hasNoSpan", () -> spans.assertThat().hasNoSpan("raft.pre_vote"));
    all.put("satisfiesInvariants", () -> spans.assertThat().raft().satisfiesInvariants());
    all.put("isLinearizable", () -> spans.assertThat().history().isLinearizable());
    return all;
  }
}
