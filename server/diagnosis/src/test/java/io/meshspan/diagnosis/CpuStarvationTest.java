package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a lack of CPU time is the root cause of what looks like another fault. */
final class CpuStarvationTest {
  private static final List<String> ALL = List.of("oslo", "bern", "lima");

  private final Servers servers = new Servers("zab");
  private final Scene scene = servers.scene;

  /** Each is too short to be a finding. */
  private void pauses(String node, int from, int to, int every, String reason) {
    for (int at = from; at < to; at += every) {
      scene.span(node, "mesh.node_pause", at).lasting(0.9).with("mesh.pause." + reason, 0.9).add();
    }
  }

  private void partition(int from, int to) {
    scene.gossip(ALL, 0, from);
    scene.gossip(List.of("bern", "lima"), from, to);
    scene.gossip(List.of("oslo"), from, to);
    scene.losesLinks("oslo", from + 1, "bern", "lima");
    scene.gossip(ALL, to, to + 60);
    for (String peer : List.of("bern", "lima")) {
      scene
          .span("oslo", "mesh.link_change", to)
          .with("mesh.peer.id", peer)
          .with("mesh.link.state", "up")
          .add();
    }
  }

  private void shortage(String scope, String resource, double share, int from, int to) {
    for (int at = from + 10; at <= to; at += 10) {
      scene
          .span("k2", "runtime.shortage", at)
          .with("runtime.shortage.scope", scope)
          .with("runtime.shortage.sign", "waiting")
          .with("runtime.shortage.resource", resource)
          .with("runtime.shortage.value", share)
          .with("runtime.shortage.age", at - from)
          .add();
    }
  }

  private Finding only(String kind) {
    List<Finding> found =
        scene.findings().stream().filter(each -> each.report().kind().equals(kind)).toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  @ParameterizedTest
  @CsvSource({"cpu_wait_time", "throttled_time"})
  void aShortPartitionOfAStarvedNodeIsCpuStarvation(String reason) {
    partition(60, 75);
    pauses("oslo", 57, 63, 1, reason);

    Finding finding = only("partition");
    assertThat(finding.notes(Note.Type.CAUSE).map(Note::sentence))
        .containsExactly("oslo is starved of CPU: it has waited up to 900 ms for a CPU.");
    assertThat(finding.notes(Note.Type.CAUSE).map(it -> it.advice().orElseThrow().title()))
        .containsExactly("CPU starvation: oslo");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "it outlasts the starvation, 150, oslo, 57, 63, 1, cpu_wait_time",
    "the node is busy all the time, 150, oslo, 0, 200, 5, cpu_wait_time",
    "too little time is lost, 75, oslo, 59, 61, 1, cpu_wait_time",
    "the starvation was over, 75, oslo, 30, 36, 1, cpu_wait_time",
    "the starvation follows it, 80, oslo, 76, 82, 1, cpu_wait_time",
    "a node on the other side is starved, 75, bern, 57, 63, 1, cpu_wait_time",
    "the pauses are those of the collector, 75, oslo, 57, 63, 1, gc_time"
  })
  void aPartitionKeepsItsName(
      String why, int until, String node, int from, int to, int every, String reason) {
    partition(60, until);
    pauses(node, from, to, every, reason);

    assertThat(only("partition").culprits()).as(why).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"cpu_wait_time, 1", "throttled_time, 1", "gc_time, 0"})
  void aNodeThatKeepsPausingIsStarvedIfItWaitsForACpu(String reason, int causes) {
    pauses("k2", 60, 100, 1, reason);
    servers.run(200);

    assertThat(only("pause").culprits())
        .hasSize(causes)
        .allMatch(each -> each.startsWith("k2 is starved of CPU: "));
  }

  @ParameterizedTest
  @CsvSource({"9, 1", "3, 0"})
  void aLongPauseIsCpuStarvationOnlyIfItIsMostlyAWaitForACpu(double waited, int causes) {
    servers.silent(60, 70, "k2");
    scene
        .span("k2", "mesh.node_pause", 60)
        .lasting(10)
        .with("mesh.pause.cpu_wait_time", waited)
        .add();
    servers.run(140);

    assertThat(only("pause").culprits()).hasSize(causes);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "they begin and end with it, 123, 200, 5, 1",
    "the disk was fast in spite of them, 20, 200, 8, 0",
    "the disk stays slow after them, 123, 150, 5, 0",
    "they are rare, 123, 200, 30, 0"
  })
  void occasionalWaitsForACpuExplainSlowFlushesOnlyIfBothGoTogether(
      String why, int from, int to, int every, int causes) {
    servers.during(120, 200, "k2", "raft.log_flush", (span, second) -> span.lasting(0.4));
    pauses("k2", from, to, every, "cpu_wait_time");
    servers.run(240);

    assertThat(only("slow-disk").culprits()).as(why).hasSize(causes);
  }

  @Test
  void aShortLackOfALeaderAmongStarvedServersIsCpuStarvation() {
    Servers.ALL.forEach(node -> servers.leaderless(82, 100, node));
    Servers.ALL.forEach(node -> pauses(node, 78, 84, 1, "cpu_wait_time"));
    servers.run(140);

    assertThat(only("no-leader").culprits()).singleElement().asString().contains("starved of CPU");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a CPU limit, container, quota, 0.9, 110, 200, 0.15, true",
    "a full run queue, process, processors, 0.6, 110, 200, 0.15, true",
    "flushes are too slow for it, container, quota, 0.9, 110, 200, 0.4, false",
    "the disk was fast in spite of it, container, quota, 0.9, 10, 200, 0.15, false",
    "the disk stays slow after it, container, quota, 0.9, 110, 140, 0.15, false",
    "it is mild, process, processors, 0.2, 110, 200, 0.15, false",
    "only the host is busy, host, processors, 0.99, 110, 200, 0.15, false"
  })
  void slowFlushesAreCpuStarvationOnlyIfThatAccountsForThem(
      String why,
      String scope,
      String resource,
      double share,
      int from,
      int to,
      double flush,
      boolean isStarved) {
    servers.during(120, 200, "k2", "raft.log_flush", (span, second) -> span.lasting(flush));
    shortage(scope, resource, share, from, to);
    servers.run(240);

    assertThat(only("slow-disk").culprits())
        .as(why)
        .hasSize(isStarved ? 1 : 0)
        .allMatch(each -> each.startsWith("k2 is starved of CPU: "));
  }
}
