package io.meshspan.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.examples.ContractSpans;
import io.meshspan.examples.DaoSpans;
import io.meshspan.examples.EbpfSpans;
import io.meshspan.examples.EvidenceSpans;
import io.meshspan.examples.FlSpans;
import io.meshspan.examples.HistoryCalls;
import io.meshspan.examples.LedgerSpans;
import io.meshspan.examples.MapeKSpans;
import io.meshspan.examples.MeshSpans;
import io.meshspan.examples.MlSpans;
import io.meshspan.examples.OffsetSpans;
import io.meshspan.examples.OwnCrdt;
import io.meshspan.examples.PartitionSpans;
import io.meshspan.examples.RingSpans;
import io.meshspan.testing.SpansAssert;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The programs of docs/applications/guide record what their pages say, and the pages' queries find
 * it.
 */
@Tag("slow")
final class FamilyGuidesTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern QUERY = Pattern.compile("(?s)```traceql\n(.*?)\n```");

  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final List<SpanData> spans = new CopyOnWriteArrayList<>();
  private final SpansAssert recorded = SpansAssert.of(() -> spans);

  @AfterEach
  void stopBackend() {
    Extension.kept = null;
    GlobalOpenTelemetry.resetForTest();
    backend.close();
  }

  @Test
  void anInnerContractCallIsInTheTraceOfItsCaller() throws Exception {
    run(ContractSpans::main, "contract");

    recorded.contract().satisfiesInvariants();
    assertThat(traces()).containsExactly("contract.call contract.call");
  }

  @Test
  void replicasOfAnOwnCrdtAgreeAndEachMergeIsInTheTraceOfItsUpdate() throws Exception {
    run(OwnCrdt::main, "crdt");

    recorded.crdt().satisfiesInvariants();
    recorded.crdt().crdtStatus().hasVersion("{node-1=1, node-2=1}").times(2);
    assertThat(traces()).filteredOn("crdt.broadcast crdt.merge"::equals).hasSize(2);
  }

  @Test
  void theRecordedCallsAreLinearizable() throws Exception {
    run(HistoryCalls::main, "history");

    recorded.history().isLinearizable();
    recorded.history().satisfiesInvariants();
  }

  @Test
  void votesAndTheExecutionAreTracesThatLinkToTheirProposal() throws Exception {
    run(DaoSpans::main, "dao");

    recorded.dao().satisfiesInvariants();
    assertThat(traces())
        .containsExactly(
            "dao.proposal_create",
            "dao.proposal_execute dao.quorum_check",
            "dao.vote_cast",
            "dao.vote_cast");
    assertThat(search("{ link:traceID != \"\" }")).hasSize(3);
  }

  @Test
  void theRunsOfAnEbpfProgramHaveTheTimesOfTheirPeriod() throws Exception {
    run(EbpfSpans::main, "ebpf");

    assertThat(traces()).containsExactly("ebpf.buffer_read", "ebpf.compile", "ebpf.execute");
    assertThat(search("{ name = \"ebpf.execute\" && duration >= 1s }")).hasSize(1);
  }

  @Test
  void anAggregationLinksToTheUploads() throws Exception {
    run(FlSpans::main, "fl");

    recorded.fl().satisfiesInvariants();
    assertThat(traces())
        .containsExactly(
            "fl.aggregation",
            "fl.local_training",
            "fl.local_training",
            "fl.model_upload",
            "fl.model_upload");
    assertThat(search("{ name = \"fl.aggregation\" && link:traceID != \"\" }")).hasSize(1);
  }

  @Test
  void aCommitContinuesTheSubmittersTraceAndItsBlockLinksToIt() throws Exception {
    run(LedgerSpans::main, "ledger");

    recorded.ledger().satisfiesInvariants();
    assertThat(traces()).containsExactly("ledger.block_create", "ledger.transaction_commit pay");
    assertThat(search("{ name = \"ledger.block_create\" && link:traceID != \"\" }")).hasSize(1);
  }

  @Test
  void aCycleIsOneTraceWithItsPhases() throws Exception {
    run(MapeKSpans::main, "mape_k");

    assertThat(traces())
        .containsExactly("mape_k.analyze mape_k.cycle mape_k.execute mape_k.monitor mape_k.plan");
  }

  @Test
  void aMessageOverTwoHopsIsOneTrace() throws Exception {
    run(MeshSpans::main, "mesh");

    assertThat(traces()).containsExactly("mesh.message_forward ".repeat(4).strip());
    assertThat(search("{ kind = consumer } > { kind = producer }")).hasSize(1);
  }

  @Test
  void eachEpochAndTheInferenceAreTraces() throws Exception {
    run(MlSpans::main, "ml");

    assertThat(traces())
        .containsExactly("ml.inference", "ml.training", "ml.training", "ml.training");
  }

  @Test
  void aCommitOfAPartitionHasTheAppendAndTheFetchInItsTrace() throws Exception {
    run(PartitionSpans::main, "replication");

    assertThat(traces())
        .containsExactly(
            "replication.append replication.commit replication.fetch",
            "replication.in_sync_change",
            "replication.status");
  }

  @Test
  void theReportsOfARingGiveItsProblems() throws Exception {
    run(RingSpans::main);

    URI route = URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/meshspan/rings");
    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(
            () -> {
              try (var answer = route.toURL().openStream()) {
                assertThat(JSON.readTree(answer).at("/rings/0/problems").findValuesAsText("kind"))
                    .containsExactly("silent", "compactions");
              }
            });
  }

  @Test
  void theReportsOfAGroupAndItsLogsGiveItsLag() throws Exception {
    run(OffsetSpans::main, "consumer_group");

    URI route = URI.create("http://127.0.0.1:" + backend.queryPort() + "/api/meshspan/consumers");
    try (var answer = route.toURL().openStream()) {
      assertThat(JSON.readTree(answer).at("/clusters/0/groups/0/lagRecords").asLong())
          .isEqualTo(85);
    }
  }

  @Test
  void eachReportOfAProcessIsATrace() throws Exception {
    run(EvidenceSpans::main, "runtime");

    assertThat(traces())
        .containsExactly(
            "runtime.counter",
            "runtime.exit",
            "runtime.message",
            "runtime.resources",
            "runtime.settings",
            "runtime.shortage",
            "runtime.status",
            "runtime.tcp_stall",
            "runtime.thread_stall");
  }

  private void run(Consumer<String[]> program) {
    GlobalOpenTelemetry.resetForTest();
    properties.set("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + backend.otlpHttpPort());
    Extension.kept = spans;
    program.accept(new String[0]);
  }

  /** Runs a family's program, and waits until each query of its page has a result. */
  private void run(Consumer<String[]> program, String family) throws IOException {
    run(program);

    String page =
        Files.readString(Path.of("..", "..", "docs", "applications", "guide", family + ".md"));
    assertThat(QUERY.matcher(page).results().map(query -> query.group(1)))
        .isNotEmpty()
        .allSatisfy(
            query -> await(query).atMost(Duration.ofSeconds(20)).until(() -> hasResult(query)));
  }

  private boolean hasResult(String query) throws IOException {
    if (!query.contains("_over_time(") && !query.contains("| rate(")) {
      return !search(query).isEmpty();
    }
    // Spans without the attribute form a series, too.
    return traceQl("/api/metrics/query", query)
        .path("series")
        .valueStream()
        .anyMatch(series -> !series.path("labels").toString().contains("\"nil\""));
  }

  /** The sorted span names of each trace. */
  private List<String> traces() throws IOException, InterruptedException {
    List<String> traces = new ArrayList<>();
    ReceivedTraces received = new ReceivedTraces(backend);
    for (String id : search("{}")) {
      List<String> names = received.trace(id).orElseThrow().findValuesAsText("operationName");
      traces.add(String.join(" ", names.stream().sorted().toList()));
    }
    return traces.stream().sorted().toList();
  }

  private List<String> search(String query) throws IOException {
    return traceQl("/api/search", query).findValuesAsText("traceID");
  }

  private JsonNode traceQl(String route, String query) throws IOException {
    String address = "http://127.0.0.1:" + backend.ports().tempo() + route;
    try (var answer =
        URI.create(address + "?q=" + URLEncoder.encode(query, UTF_8)).toURL().openStream()) {
      return JSON.readTree(answer);
    }
  }
}
