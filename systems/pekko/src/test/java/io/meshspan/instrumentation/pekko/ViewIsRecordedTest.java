package io.meshspan.instrumentation.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter$Direction$Both$;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
@SuppressWarnings("deprecation") // Artery's test mode uses the messages of classic remoting
final class ViewIsRecordedTest {
  private static final String VIEW = "mesh.view";

  @Test
  void theOldestMemberCoordinatesThroughARollingRestart() {
    try (PekkoCluster cluster = PekkoCluster.of(2)) {
      PekkoCluster.Node first = cluster.node(1);
      PekkoCluster.Node second = cluster.node(2);
      awaitView(first, "traced", "node-1", "node-2");
      awaitView(second, "traced", "node-1", "node-2");
      assertThat(second.recorded.spans(VIEW))
          .as("a joining node never takes itself for the coordinator")
          .map(span -> Recorded.value(span, "mesh.coordinator.id"))
          .containsOnly("node-1");

      cluster.nodes.remove(0).stop();
      int ofStopped = first.recorded.spans(VIEW).size();
      PekkoCluster.Node restarted = cluster.join("node-1");

      awaitView(second, "traced", "node-2", "node-1");
      awaitView(restarted, "traced", "node-2", "node-1");
      await().atMost(PekkoCluster.TIMEOUT).until(() -> restarted.recorded.spans(VIEW).size() > 2);
      assertThat(first.recorded.spans(VIEW)).hasSize(ofStopped);
      assertThat(Recorded.value(newest(second), "mesh.member.id")).isNull();
    }
  }

  @Test
  void theSidesOfASplitHaveTheirOwnCoordinatorsUntilTheyMerge() {
    String settings =
        """
        pekko.remote.artery.advanced.test-mode = on
        pekko.cluster.failure-detector.acceptable-heartbeat-pause = 1s
        """;
    try (PekkoCluster cluster = new PekkoCluster()) {
      PekkoCluster.Node first = cluster.join("node-1", settings);
      PekkoCluster.Node second = cluster.join("node-2", settings);
      String one = first.cluster().selfAddress().hostPort();
      String two = second.cluster().selfAddress().hostPort();
      awaitView(second, "traced", one, two);
      assertThat(Recorded.value(newest(second), "mesh.member.id")).isEqualTo(two);
      assertThat(Recorded.value(newest(second), "mesh.node.id")).isEqualTo("node-2");

      throttle(first, second, ThrottlerTransportAdapter.Blackhole$.MODULE$);
      awaitView(first, "traced", one);
      awaitView(second, "traced", two);

      throttle(first, second, ThrottlerTransportAdapter.Unthrottled$.MODULE$);
      awaitView(first, "traced", one, two);
      awaitView(second, "traced", one, two);
    }
  }

  @Test
  void eachDataCenterIsAGroup() {
    String settings =
        "pekko.cluster { roles = [node-id-%s], multi-data-center.self-data-center = %s }";
    try (PekkoCluster cluster = new PekkoCluster()) {
      cluster.join("east-1", settings.formatted("east-1", "east"));
      cluster.join("west-1", settings.formatted("west-1", "west"));
      cluster.join("east-2", settings.formatted("east-2", "east"));

      awaitView(cluster.node(1), "traced/east", "east-1", "east-2");
      awaitView(cluster.node(2), "traced/west", "west-1");
      awaitView(cluster.node(3), "traced/east", "east-1", "east-2");
    }
  }

  private static void throttle(
      PekkoCluster.Node from, PekkoCluster.Node to, ThrottlerTransportAdapter.ThrottleMode mode) {
    var command =
        new ThrottlerTransportAdapter.SetThrottle(
            to.cluster().selfAddress(), ThrottlerTransportAdapter$Direction$Both$.MODULE$, mode);
    var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) from.system).provider();
    var unused = provider.transport().managementCommand(command);
  }

  /** The first member is the coordinator. */
  private static void awaitView(PekkoCluster.Node node, String group, String... members) {
    await()
        .atMost(PekkoCluster.TIMEOUT)
        .untilAsserted(
            () -> {
              SpanData view = newest(node);
              assertThat(Recorded.value(view, "mesh.members")).isEqualTo(List.of(members));
              assertThat(Recorded.value(view, "mesh.coordinator.id")).isEqualTo(members[0]);
              assertThat(Recorded.value(view, "mesh.group.id")).isEqualTo(group);
            });
  }

  private static SpanData newest(PekkoCluster.Node node) {
    List<SpanData> views = node.recorded.spans(VIEW);
    assertThat(views).isNotEmpty();
    return views.get(views.size() - 1);
  }
}
