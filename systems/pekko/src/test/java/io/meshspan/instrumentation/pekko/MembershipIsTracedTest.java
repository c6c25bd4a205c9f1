package io.meshspan.instrumentation.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.mesh.MeshAttributes;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
final class MembershipIsTracedTest {
  private static final String DISCOVERY = "mesh.node_discovery";

  /** Without coordinated shutdown, a terminated system does not tell its peers. */
  private static final String CRASHES =
      """
      pekko.coordinated-shutdown.run-by-actor-system-terminate = off
      pekko.cluster.failure-detector.acceptable-heartbeat-pause = 1s
      """;

  @Test
  void aMemberThatLeavesIsNotLost() {
    try (PekkoCluster cluster = PekkoCluster.of(2)) {
      PekkoCluster.Node first = cluster.node(1);
      PekkoCluster.Node leaving = cluster.nodes.remove(1);
      long port = (Integer) leaving.cluster().selfAddress().port().get();
      leaving.stop();

      awaitEvents(first, "discovered joined node-2", "left node-2", "removed node-2");
      assertThat(sum(first, "mesh.nodes.discovered")).isEqualTo(1);
      assertThat(sum(first, "mesh.nodes.left")).isEqualTo(1);
      assertThat(sum(first, "mesh.nodes.lost")).isZero();
      SpanData round = last(first.recorded.spans(DISCOVERY));
      assertThat(Recorded.value(round, "mesh.source.id")).isEqualTo("node-1");
      assertThat(round.getEvents()).extracting(MembershipIsTracedTest::portOf).containsOnly(port);
      assertThat(events(leaving))
          .as("the peers of a node that shuts down go on")
          .containsExactly("discovered joined node-1");
    }
  }

  @Test
  void aMemberThatCrashesIsLostOnceAndNamedByItsAddress() {
    try (PekkoCluster cluster = new PekkoCluster()) {
      PekkoCluster.Node first = cluster.join("node-1", CRASHES);
      PekkoCluster.Node crashing = cluster.join("node-2", CRASHES);
      cluster.awaitWhole();
      Address address = crashing.cluster().selfAddress();
      String id = address.hostPort();
      crashing.stop();

      awaitEvents(first, "discovered joined " + id, "lost unreachable " + id);
      first.cluster().down(address);
      awaitEvents(
          first,
          "discovered joined " + id,
          "lost unreachable " + id,
          "downed " + id,
          "removed " + id);
      assertThat(sum(first, "mesh.nodes.lost")).isEqualTo(1);
      assertThat(sum(first, "mesh.nodes.left")).isZero();
      assertThat(Recorded.value(last(crashing.recorded.spans(DISCOVERY)), "mesh.source.address"))
          .isEqualTo(id);
    }
  }

  @Test
  void theFirstRoundLastsFromTheSystemsStartToTheLastDiscovery() {
    try (PekkoCluster cluster = PekkoCluster.of(2)) {
      PekkoCluster.Node second = cluster.node(2);
      await().atMost(PekkoCluster.TIMEOUT).until(() -> !second.recorded.spans(DISCOVERY).isEmpty());

      SpanData joining = second.recorded.spans(DISCOVERY).get(0);
      assertThat(joining.getParentSpanContext().isValid()).isFalse();
      assertThat(joining.getEndEpochNanos()).isGreaterThan(joining.getStartEpochNanos());
      assertThat(joining.getEvents()).hasSize(1);
    }
  }

  private static void awaitEvents(PekkoCluster.Node node, String... expected) {
    await()
        .atMost(PekkoCluster.TIMEOUT)
        .untilAsserted(() -> assertThat(events(node)).containsExactly(expected));
  }

  /** Each as its short name, its reason and its peer. */
  private static List<String> events(PekkoCluster.Node node) {
    return node.recorded.spans(DISCOVERY).stream()
        .flatMap(span -> span.getEvents().stream())
        .map(
            event ->
                Stream.of(
                        event.getName().replace("mesh.node.", ""),
                        event.getAttributes().get(MeshAttributes.MESH_MEMBERSHIP_REASON),
                        event.getAttributes().get(MeshAttributes.MESH_PEER_ID))
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  private static long sum(PekkoCluster.Node node, String attribute) {
    return node.recorded.spans(DISCOVERY).stream()
        .mapToLong(span -> Recorded.number(span, attribute))
        .sum();
  }

  private static long portOf(EventData event) {
    return event.getAttributes().get(AttributeKey.longKey("server.port"));
  }

  private static SpanData last(List<SpanData> spans) {
    return spans.get(spans.size() - 1);
  }
}
