package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.cli.MeshspanProcess;
import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults within a node, whose process and links work, are visible in the traces, and the mesh
 * recovers.
 */
@Tag("soak")
final class FaultInsideIT {
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final Duration LONG = Duration.ofMinutes(10);

  /** Messages and transactions per second, three times the usual rate. */
  private static final int RATE = 8;

  private static final Duration COUNTED = Duration.ofSeconds(30);

  private final int offset = MeshspanProcess.freePortOffset();
  private final DemoApi api = new DemoApi(offset);
  @TempDir Path folder;

  @Test
  void showsFaultsWithinANodeAndRecovers() throws Exception {
    try (MeshspanProcess demo =
        MeshspanProcess.start(
            "demo",
            "--nodes",
            "3",
            "--data",
            folder.toString(),
            "--port-offset",
            "" + offset,
            "--rate",
            "" + RATE)) {
      await("the mesh").atMost(PATIENCE).until(() -> demo.out().contains("3/3 nodes up · leader"));
      int aloof = begin(FaultKind.MISSED_QUORUM, "mesh");
      aLoopThatHangsIsGivenUpUntilItAnswers();
      aBufferThatRunsOverSaysHowMuchIsLost();
      awaitSpan(
          "dao.vote_cast", span -> true); // the node that must not vote has received it long before
      end(aloof);
      modelsThatComeLateOrPoisonedAreDoneWithout();
      whatNobodyVotesOnIsDefeatedAndTheNextProposalIsVotedOn();
      nodesThatDisagreeAreFound();
      theNodesHaveAsMuchToSayAsWasAskedFor();
      aDeposedLeaderThatAnswersReadsIsFound();
      assertThat(Files.readString(folder.resolve("faults.jsonl")))
          .contains("\"missed-quorum\",\"target\":\"mesh\"")
          .contains("\"end\",\"fault\":1,");
    }
  }

  private void aLoopThatHangsIsGivenUpUntilItAnswers() {
    int fault = begin(FaultKind.STALL, "node-1");
    JsonNode hanging =
        awaitSpan(
            "mape_k.monitor",
            span -> span.toString().contains("the sensors did not answer within 5000 ms"));
    assertThat(hanging.path("duration").asLong()).as("µs").isGreaterThan(4_900_000);
    awaitSpan("mape_k.cycle", span -> tag(span, "mape_k.cycle.outcome").equals("failed"));
    Instant end = end(fault);
    awaitSpan(
        "mape_k.cycle",
        span ->
            isAfter(end, span)
                && tag(span, "mesh.node.id").equals("node-1")
                && !tag(span, "mape_k.cycle.outcome").equals("failed"));
  }

  private void aBufferThatRunsOverSaysHowMuchIsLost() throws Exception {
    if (api.traces("node-2", "ebpf.compile").toString().contains("\"user_space\"")) {
      assertThatThrownBy(() -> begin(FaultKind.FULL_BUFFER, "node-2"))
          .hasMessageContaining("node-2 has no eBPF in the kernel");
      return;
    }
    int fault = begin(FaultKind.FULL_BUFFER, "node-2");
    awaitSpan("ebpf.buffer_read", span -> number(span, "ebpf.events.lost") > 0);
    Instant end = end(fault);
    awaitSpan(
        "ebpf.buffer_read", span -> isAfter(end, span) && number(span, "ebpf.events.lost") == 0);
  }

  private void modelsThatComeLateOrPoisonedAreDoneWithout() {
    awaitSpan("fl.aggregation", span -> number(span, "fl.clients") == 3);
    int late = begin(FaultKind.STRAGGLER, "node-3");
    awaitSpan(
        "fl.model_upload",
        span ->
            tag(span, "fl.client.id").equals("node-3")
                && span.toString().contains("the round is over"));
    awaitSpan("fl.aggregation", span -> number(span, "fl.clients.failed") == 1);
    end(late);

    int poisoned = begin(FaultKind.POISON, "node-3");
    JsonNode without = awaitSpan("fl.aggregation", span -> span.toString().contains("fl.outlier"));
    assertThat(without.path("logs").toString()).contains("node-3");
    assertThat(number(without, "fl.clients")).isEqualTo(2);
    assertThat(number(without, "fl.accuracy")).as("links are forecast as before").isPositive();
    Instant end = end(poisoned);
    awaitSpan(
        "fl.aggregation", span -> isAfter(end, span) && number(span, "fl.clients.failed") == 0);
  }

  private void whatNobodyVotesOnIsDefeatedAndTheNextProposalIsVotedOn() {
    JsonNode check =
        awaitSpan("dao.quorum_check", span -> tag(span, "dao.quorum.reached").equals("false"));
    assertThat(number(check, "dao.votes.received"))
        .isPositive()
        .isLessThan(number(check, "dao.votes.needed"));
    awaitSpan(
        "dao.proposal_execute",
        span ->
            tag(span, "dao.proposal.outcome").equals("defeated")
                && tag(span, "dao.proposal.id").equals(tag(check, "dao.proposal.id")));
    awaitSpan("dao.quorum_check", span -> tag(span, "dao.quorum.reached").equals("true"));
  }

  /** One fault at a time, each on another node, so that no finding can stand in for another. */
  private void nodesThatDisagreeAreFound() throws Exception {
    isFoundAndResolved(
        FaultKind.SKIPPED_WRITE, "node-1", "diverged-replica", it -> isAlone("node-1", it));
    isFoundAndResolved(FaultKind.STALE_MODEL, "node-3", "stale-model", it -> isAlone("node-3", it));
    JsonNode forged =
        isFoundAndResolved(FaultKind.FORGED_PROOF, "node-2", "invalid-proof", any -> true);
    JsonNode trace = api.get("/api/traces/" + forged.path("traces").path(0).asText());
    assertThat(trace.findValuesAsText("serviceName")).contains("node-2");
  }

  private void aDeposedLeaderThatAnswersReadsIsFound() throws Exception {
    assertThat(findings("stale-read")).as("after the other faults").isEmpty();
    String said =
        ordered(
            FaultProtocol.startRequest(
                Fault.withDefaults(FaultKind.STALE_READ, Fault.LEADER, LONG)));
    String leader = said.replaceAll("Fault [0-9]+: stale-read (node-[0-9]).*", "$1");
    JsonNode found =
        awaitFinding(
            "stale-read", it -> it.path("sentence").asText().contains("'s write"), PATIENCE);
    assertThat(found.path("rootCause").asText())
        .matches(
            "%1$s's read of register got version [0-9]+ from %1$s, .+ after (?!%1$s)node-[0-9]'s"
                    .formatted(leader)
                + " write had returned version [0-9]+\\..*");
    end(Integer.parseInt(said.replaceAll("Fault ([0-9]+).*", "$1")));
    awaitFinding("stale-read", it -> it.path("state").asText().equals("resolved"), PATIENCE);
  }

  private static boolean isAlone(String node, JsonNode finding) {
    return finding.path("sentence").asText().contains("; " + node + " reports ");
  }

  private JsonNode isFoundAndResolved(
      FaultKind fault, String node, String kind, Predicate<JsonNode> namesTheNode)
      throws Exception {
    assertThat(findings(kind)).allMatch(each -> each.hasNonNull("until"));
    int number = begin(fault, node);
    JsonNode found = awaitFinding(kind, namesTheNode.and(it -> !it.hasNonNull("until")), PATIENCE);
    end(number);
    JsonNode ended =
        awaitFinding(
            kind, it -> it.get("id").equals(found.get("id")) && it.hasNonNull("until"), LONG);
    assertThat(ended.hasNonNull("noDataSince")).as("%s closed without data", kind).isFalse();
    return found;
  }

  private JsonNode awaitFinding(String kind, Predicate<JsonNode> isMeant, Duration limit) {
    return await(kind)
        .atMost(limit)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> findings(kind).stream().filter(isMeant).findFirst(), Optional::isPresent)
        .orElseThrow();
  }

  private List<JsonNode> findings(String kind) throws IOException, InterruptedException {
    return api.get("/api/meshspan/findings")
        .path("findings")
        .valueStream()
        .filter(each -> each.path("kind").asText().equals(kind))
        .toList();
  }

  /** Counts spans in the seconds before the last one. */
  private void theNodesHaveAsMuchToSayAsWasAskedFor() throws Exception {
    Instant end = Instant.now().minusSeconds(5);
    Instant begin = end.minus(COUNTED);
    double seconds = COUNTED.toSeconds();
    long messages =
        begun("mesh.message_forward", begin, end).stream()
            .filter(span -> Set.of("hello", "telemetry").contains(tag(span, "mesh.message.type")))
            .count();
    assertThat(messages / seconds)
        .as("messages a second")
        .isCloseTo(0.8 * RATE, withinPercentage(20));
    assertThat(begun("ledger.submit", begin, end).size() / seconds)
        .as("transactions a second")
        .isCloseTo(0.2 * RATE, withinPercentage(20));
  }

  /** Returns the first spans of the traces that started in this time. */
  private List<JsonNode> begun(String operation, Instant begin, Instant end) throws Exception {
    Map<String, JsonNode> roots = new HashMap<>();
    for (int i = 1; i <= 3; i++) {
      String query =
          String.format(
              "/api/traces?service=node-%d&operation=%s&start=%d000&end=%d000&limit=1000",
              i, operation, begin.toEpochMilli(), end.toEpochMilli());
      for (JsonNode trace : api.get(query).path("data")) {
        for (JsonNode span : trace.path("spans")) {
          if (span.path("operationName").asText().equals(operation)
              && span.path("references").isEmpty()
              && !isAfter(end, span)
              && isAfter(begin, span)) {
            roots.put(span.path("spanID").asText(), span);
          }
        }
      }
    }
    return List.copyOf(roots.values());
  }

  /** Like {@code meshspan fault start}. Returns the number of the fault. */
  private int begin(FaultKind kind, String target) {
    String said = ordered(FaultProtocol.startRequest(Fault.withDefaults(kind, target, LONG)));
    assertThat(said).startsWith("Fault ").contains(kind.text() + " " + target);
    return Integer.parseInt(said.replaceAll("Fault ([0-9]+).*", "$1"));
  }

  private Instant end(int fault) {
    assertThat(ordered(FaultProtocol.stopRequest(Optional.of(fault))))
        .contains("Fault " + fault + " has ended");
    return Instant.now();
  }

  private String ordered(String order) {
    ControlSocket.Response response = ControlSocket.request(offset, order);
    String said = String.join(" ", response.lines());
    if (!response.isOk()) {
      throw new UserErrorException(said);
    }
    return said;
  }

  private JsonNode awaitSpan(String operation, Predicate<JsonNode> isMeant) {
    return await(operation)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> spans(operation).stream().filter(isMeant).toList(), found -> !found.isEmpty())
        .get(0);
  }

  private List<JsonNode> spans(String operation) throws IOException, InterruptedException {
    return api.spans(operation);
  }

  private static boolean isAfter(Instant time, JsonNode span) {
    return span.path("startTime").asLong() / 1_000 > time.toEpochMilli();
  }

  private static String tag(JsonNode span, String key) {
    return DemoApi.tag(span, key);
  }

  /** Returns a negative number if it is missing. */
  private static double number(JsonNode span, String key) {
    String value = DemoApi.tag(span, key);
    return value.isEmpty() ? -1 : Double.parseDouble(value);
  }
}
