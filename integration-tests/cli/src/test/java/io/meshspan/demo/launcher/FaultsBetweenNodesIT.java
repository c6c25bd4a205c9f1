package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.MeshspanProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults between nodes (links, trust and clocks) are visible in their traces, and end in time. */
@Tag("soak")
final class FaultsBetweenNodesIT {
  private static final Duration SEEN_WITHIN = Duration.ofSeconds(90);

  private final int offset = MeshspanProcess.freePortOffset();
  private final DemoApi api = new DemoApi(offset);
  @TempDir Path folder;

  @Test
  void showsEachFaultAndRecovers() throws Exception {
    try (MeshspanProcess demo =
        MeshspanProcess.start(
            "demo", "--nodes", "3", "--data", folder.toString(), "--port-offset", "" + offset)) {
      demo.awaitOut("3/3 nodes up · leader");

      begin(FaultKind.CLOCK_SKEW, "node-2", Duration.ofSeconds(2));
      await("a span that begins before the one that caused it, on another node")
          .atMost(SEEN_WITHIN)
          .until(() -> beginsBeforeItsCause("node-2"));
      endAll();

      certificatesAreRefused(FaultKind.REVOKED_PEER, "node-1", "unauthorized");
      certificatesAreRefused(FaultKind.UNTRUSTED_PEER, "node-2", "untrusted");
      certificatesAreRefused(FaultKind.SVID_EXPIRY, "node-3", "expired");

      begin(FaultKind.CUT, "node-1--node-2", Fault.DEFAULT_DELAY); // node-3 is the detour
      begin(FaultKind.ROUTING_LOOP, "node-3", Fault.DEFAULT_DELAY);
      Instant slow = begin(FaultKind.SLOW_FOLLOWER, "node-1", Duration.ofSeconds(2));
      begin(FaultKind.SLOW_FOLLOWER, "node-2", Duration.ofSeconds(2)); // one of them is a follower
      awaitSpan(
          "mesh.message_forward", slow, span -> span.toString().contains("the message was here"));
      awaitSpan(
          "raft.log_replicate",
          slow,
          span ->
              !DemoApi.tag(span, "raft.follower.id").equals("node-3")
                  && span.path("duration").asLong() >= 2_000_000);
      endAll();

      Instant split = begin(FaultKind.SPLIT_VOTE, Fault.MESH, Fault.DEFAULT_DELAY);
      awaitSpan(
          "raft.leader_election",
          split,
          span -> DemoApi.tag(span, "raft.election.outcome").equals("timed_out"));
      awaitSpan(
          "raft.leader_election",
          endAll(),
          span -> DemoApi.tag(span, "raft.election.outcome").equals("won"));

      aNodeThatWasPartedJoinsAnew("node-1"); // the one that would start its own mesh
    }
  }

  private void aNodeThatWasPartedJoinsAnew(String node) {
    Instant parted = begin(FaultKind.PARTITION, node, Fault.DEFAULT_DELAY);
    awaitSpan("mape_k.analyze", parted, span -> isOf(node, span) && says(span, "leader_lost"));
    awaitSpan("mape_k.analyze", parted, span -> isOf(node, span) && says(span, "excluded"));
    Instant whole = endAll();
    awaitSpan("mape_k.execute", whole, span -> isOf(node, span) && says(span, "re_join"));
    awaitSpan("raft.commit", whole, span -> isOf(node, span));
    awaitSpan(
        "mesh.message_forward",
        whole,
        span ->
            DemoApi.tag(span, "span.kind").equals("consumer")
                && DemoApi.tag(span, "mesh.destination.id").equals(node));
  }

  private static boolean isOf(String node, JsonNode span) {
    return DemoApi.tag(span, "mesh.node.id").equals(node);
  }

  /** Whether an event of the span has this value. */
  private static boolean says(JsonNode span, String value) {
    return span.path("logs").findValuesAsText("value").contains(value);
  }

  private void certificatesAreRefused(FaultKind kind, String node, String outcome) {
    Instant begin = begin(kind, node, Fault.DEFAULT_DELAY);
    awaitSpan(
        "spiffe.mtls_handshake",
        begin,
        span ->
            DemoApi.tag(span, "spiffe.handshake.outcome").equals(outcome)
                && (DemoApi.tag(span, "spiffe.client.id") + DemoApi.tag(span, "spiffe.server.id"))
                    .contains(node));
    awaitSpan(
        "spiffe.mtls_handshake",
        endAll(),
        span -> DemoApi.tag(span, "spiffe.handshake.outcome").equals("accepted"));
  }

  /** Starts the fault for longer than the test takes. */
  private Instant begin(FaultKind kind, String target, Duration by) {
    Fault fault = new Fault(kind, target, Duration.ofMinutes(10), by, Fault.DEFAULT_SHARE);
    Instant begin = Instant.now();
    assertThat(ControlSocket.request(offset, FaultProtocol.startRequest(fault)).lines())
        .first()
        .asString()
        .contains(kind.text() + " " + target);
    return begin;
  }

  private Instant endAll() {
    Instant end = Instant.now();
    assertThat(ControlSocket.request(offset, FaultProtocol.stopRequest(Optional.empty())).isOk())
        .isTrue();
    return end;
  }

  private void awaitSpan(String operation, Instant since, Predicate<JsonNode> isIt) {
    await(operation)
        .atMost(SEEN_WITHIN)
        .pollInterval(Duration.ofMillis(500))
        .until(
            () ->
                spans(operation).stream()
                    .filter(span -> begin(span) >= since.toEpochMilli() * 1_000)
                    .anyMatch(isIt));
  }

  private List<JsonNode> spans(String operation) throws Exception {
    List<JsonNode> spans = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      for (JsonNode trace : api.traces("node-" + i, operation)) {
        trace.path("spans").forEach(spans::add);
      }
    }
    spans.removeIf(span -> !span.path("operationName").asText().equals(operation));
    return spans;
  }

  private static long begin(JsonNode span) {
    return span.path("startTime").asLong();
  }

  /** Whether the node received a message before it was sent, by the clocks of both nodes. */
  private boolean beginsBeforeItsCause(String node) throws Exception {
    Map<String, JsonNode> byId = new HashMap<>();
    List<JsonNode> spans = spans("mesh.message_forward");
    spans.forEach(span -> byId.put(span.path("spanID").asText(), span));
    return spans.stream()
        .filter(span -> DemoApi.tag(span, "mesh.destination.id").equals(node))
        .filter(span -> DemoApi.tag(span, "span.kind").equals("consumer"))
        .anyMatch(
            span -> {
              JsonNode cause = byId.get(span.path("references").path(0).path("spanID").asText());
              return cause != null && begin(span) < begin(cause);
            });
  }
}
