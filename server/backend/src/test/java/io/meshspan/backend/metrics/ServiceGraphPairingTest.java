package io.meshspan.backend.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Requests between services, counted like by Tempo's metrics generator. */
final class ServiceGraphPairingTest {
  private static final long PATIENCE = 10_000;
  private static final long NOW = 1_764_000_000_000L;

  private final ServiceGraphEdges edges = new ServiceGraphEdges(100);
  private final ServiceGraphPairing graph = new ServiceGraphPairing(edges, PATIENCE, 3);

  private Map<String, Double> total() {
    return exported().counter("traces_service_graph_request");
  }

  private MetricsReader exported() {
    return new MetricsReader(edges.snapshots(trace -> true));
  }

  @Test
  void bothSidesOfACallAreOneRequestInAnyOrder() {
    Span client = TestSpans.lasting(150_000_000, "a", SpanKind.CLIENT, 1, 0);
    Span server = TestSpans.lasting(90_000_000, "b", SpanKind.SERVER, 2, 1);
    graph.record(List.of(client), NOW);
    graph.record(List.of(server), NOW + 5_000);
    graph.record(List.of(server, client), NOW + 5_000);

    assertThat(total()).containsExactly(Map.entry("a b", 2.0));
    assertThat(exported().histogram("traces_service_graph_request_server_seconds").getSum())
        .isEqualTo(0.18);
    assertThat(exported().histogram("traces_service_graph_request_client_seconds").getSum())
        .isEqualTo(0.3);
  }

  @Test
  void aMessageFailedWhenEitherSideFailed() {
    graph.record(
        List.of(
            TestSpans.span("a", SpanKind.PRODUCER, 1, 0),
            TestSpans.failed("b", SpanKind.CONSUMER, 2, 1)),
        NOW);
    assertThat(total()).containsExactly(Map.entry("a messaging_system b", 1.0));
    assertThat(exported().counter("traces_service_graph_request_failed"))
        .containsExactly(Map.entry("a messaging_system b", 1.0));
  }

  @Test
  void aServerSpanWithoutParentHasAnExternalClient() {
    graph.record(List.of(TestSpans.span("a", SpanKind.SERVER, 1, 0)), NOW);
    assertThat(total()).containsExactly(Map.entry("user virtual_node a", 1.0));
  }

  @Test
  void aDatabaseHasTheMostSpecificNameOfItsClientSpan() {
    graph.record(
        List.of(
            TestSpans.span("a", SpanKind.CLIENT, 1, 0, Attribute.of("db.system", "postgresql")),
            TestSpans.span(
                "a",
                SpanKind.CLIENT,
                2,
                0,
                Attribute.of("db.system.name", "redis"),
                Attribute.of("network.peer.address", "10.0.0.7"),
                Attribute.of("network.peer.port", 6379))),
        NOW);
    assertThat(total()).containsOnlyKeys("a database postgresql", "a database 10.0.0.7:6379");
  }

  @Test
  void anUnpairedClientSpanCountsForItsPeerServiceAfterTheTimeout() {
    graph.record(
        List.of(
            TestSpans.span("a", SpanKind.CLIENT, 1, 0, Attribute.of("peer.service", "bank")),
            TestSpans.span("a", SpanKind.CLIENT, 2, 0)),
        NOW);
    graph.expire(NOW + PATIENCE - 1);
    assertThat(total()).isEmpty();
    graph.expire(NOW + PATIENCE);
    assertThat(total()).containsExactly(Map.entry("a virtual_node bank", 1.0));
    assertThat(graph.unpaired()).isEqualTo(1);
  }

  @Test
  void spansBeyondTheLimitOfWaitingSpansAreDropped() {
    for (long id = 1; id <= 5; id++) {
      graph.record(List.of(TestSpans.span("a", SpanKind.CLIENT, id, 0)), NOW);
    }
    assertThat(graph.dropped()).isEqualTo(2);
  }
}
