package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.page.RecordedFaults;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.spec.McpSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Asks as an assistant does, with the official client. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class McpTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final RecordedFaults recording = RecordedFaults.sendTo(backend);
  private final McpSyncClient client =
      McpClient.sync(
              HttpClientStreamableHttpTransport.builder("http://127.0.0.1:" + backend.queryPort())
                  .build())
          .build();

  @AfterAll
  void stop() {
    client.close();
    backend.close();
  }

  private McpSchema.CallToolResult call(String tool, Map<String, Object> arguments) {
    return client.callTool(McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
  }

  private static String textOf(McpSchema.CallToolResult result) {
    return ((McpSchema.TextContent) result.content().get(0)).text();
  }

  private Map<String, Object> between(int from, int to, String key, Object value) {
    return Map.of(
        "start", recording.at(from).toString(), "end", recording.at(to).toString(), key, value);
  }

  private Map<String, Object> findings(int from, int to) {
    return between(from, to, "replay", true);
  }

  Stream<Arguments> questions() {
    Map<String, Object> delayed = Map.of("trace_id", RecordedFaults.write(135));
    return Stream.of(
        arguments(
            "Which node stopped at minute two?", "findings", findings(121, 123), "silent bern"),
        arguments(
            "For how long was it away?",
            "findings",
            findings(121, 123),
            "bern sent no spans for 30 s"),
        arguments(
            "What did that delay?",
            "search",
            between(120, 150, "query", "{ name = \"PUT /orders\" && duration > 100ms }"),
            "PUT /orders (server) on lima, 404.0 ms"),
        arguments(
            "What did such a write wait for?",
            "critical_path",
            delayed,
            "400.0 ms (99 %) in raft.log_replicate (server) on oslo"),
        arguments(
            "Which follower did not answer it?",
            "trace_topology",
            delayed,
            "1.00 s, ERROR no answer"),
        arguments(
            "How does it differ from a usual write?",
            "compare_traces",
            Map.of("first", RecordedFaults.write(30), "second", RecordedFaults.write(135)),
            "3x, 8.0 ms on riga | 2x, 400.0 ms on oslo"),
        arguments(
            "Who led before?",
            "nodes",
            Map.of("end", recording.at(100).toString()),
            "bern: Raft leader, term 3"),
        arguments("Who leads now?", "nodes", Map.of(), "lima: Raft leader, term 5"),
        arguments(
            "Did an election fail?",
            "search",
            Map.of("query", "{ span.raft.election.outcome != \"won\" }"),
            "raft.leader_election on oslo"),
        arguments(
            "Whose disk was slow after the first minute?",
            "findings",
            findings(60, 90),
            "riga writes the Raft log slowly: 300 ms"),
        arguments(
            "What is that called?",
            "findings",
            findings(60, 90),
            "- Slow Raft log writes: slow-follower riga"),
        arguments(
            "Did writes wait for it?",
            "critical_path",
            Map.of("trace_id", RecordedFaults.write(70)),
            "Not waited for, since a majority had answered: raft.log_replicate (client) on bern, 302.0 ms"),
        arguments(
            "How slow was it on average?",
            "metrics",
            between(
                60,
                90,
                "query",
                "{ name = \"raft.log_replicate\" && resource.service.name = \"riga\" } | avg_over_time(duration)"),
            "=0.300"),
        arguments(
            "How many replications failed?",
            "metrics",
            Map.of(
                "query",
                "{ name = \"raft.log_replicate\" && status = error } | count_over_time() by (span.raft.follower.id)"),
            "=50"),
        arguments(
            "What shows that?",
            "findings",
            findings(60, 90),
            "evidence: raft.log_replicate on riga, 300 ms; trace "),
        arguments(
            "What did the replay watch?",
            "findings",
            findings(60, 90),
            "Nodes watched: 4.\nNot watched: "),
        arguments(
            "Why has the live diagnosis found nothing?",
            "findings",
            Map.of(),
            "Or call this tool with replay."),
        arguments("Which link went down?", "findings", findings(170, 180), "cut oslo--riga"),
        arguments(
            "Whose certificate expired?",
            "findings",
            findings(200, 210),
            "oslo's certificate has expired"),
        arguments(
            "Why was the proposal not accepted?",
            "findings",
            findings(195, 205),
            "missed its quorum: 30 of 50 votes"),
        arguments(
            "Why did the payment fail?",
            "search",
            Map.of("query", "{ name = \"contract.call\" && status = error }"),
            "NoFunds(7)"),
        arguments(
            "Who poisoned the model?",
            "findings",
            findings(210, 215),
            "riga's model update in round 9 is an outlier"),
        arguments("Who aggregates?", "nodes", Map.of(), "bern: Raft follower; aggregator, round 9"),
        arguments(
            "In which term was the delayed write committed?",
            "span_details",
            Map.of("trace_id", RecordedFaults.write(135), "span_id", "0000000000000002"),
            "raft.term = 5"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("questions")
  @Tag("slow")
  void aToolAnswers(String question, String tool, Map<String, Object> arguments, String answer) {
    assertThat(textOf(call(tool, arguments))).as(question).contains(answer);
  }

  @Test
  void allToolsAreReadOnlyAndTheSmallestComesFirst() {
    List<McpSchema.Tool> tools = client.listTools().tools();

    assertThat(tools).hasSize(20).allMatch(tool -> tool.annotations().readOnlyHint());
    assertThat(tools.get(0).name()).isEqualTo("findings");
  }

  @Test
  void helpersListNamesValuesAndMeanings() {
    assertThat(textOf(call("attribute_names", Map.of("containing", "quorum"))))
        .isEqualTo("Found: 1\nspan.dao.quorum.reached\n");
    assertThat(textOf(call("attribute_values", Map.of("name", "span.mesh.link.state"))))
        .contains("\"down\"\n\"up\"");
    assertThat(textOf(call("traceql_help", Map.of("family", "raft"))))
        .contains("won | lost | timed_out");
  }

  @Test
  void theExamplesInTheHelpAreValid() {
    List<String> examples =
        textOf(call("traceql_help", Map.of()))
            .lines()
            .filter(line -> line.startsWith("  { "))
            .toList();

    assertThat(examples)
        .hasSize(4)
        .noneMatch(
            query ->
                call(query.contains("} |") ? "metrics" : "search", Map.of("query", query))
                    .isError());
  }

  @Test
  void aLongAnswerIsCutAndSaysSo() {
    String text = textOf(call("search", Map.of("query", "{}", "limit", 100)));

    assertThat(text)
        .hasSizeLessThan(ToolResult.MAX_CHARACTERS + 300)
        .contains("more lines. Ask for less", "[Cut: older spans may match");
  }

  @ParameterizedTest
  @CsvSource({
    "search, query, { name = }, Invalid TraceQL",
    "findings, start, 14:02, not a time with a zone",
    "critical_path, trace_id, 1234, There is no trace",
    "nodes, until, now, until",
    "search, start, 1h, query is required",
    "findings, replay, yes, replay must have the type boolean",
    "nodes, start, now+1h, start must be before end"
  })
  void aMistakeIsExplained(String tool, String key, String value, String explanation) {
    McpSchema.CallToolResult result = call(tool, Map.of(key, value));

    assertThat(textOf(result)).contains(explanation);
    assertThat(result.isError()).isTrue();
  }

  @Test
  void theOffsetOfACutAnswerLeadsToItsOtherLines() {
    Map<String, Object> arguments = new HashMap<>(between(0, 200, "query", "{}"));
    arguments.put("limit", 100);
    List<String> spans = new ArrayList<>();
    do {
      String page = textOf(call("search", arguments));
      page.lines().filter(line -> line.startsWith("- ")).forEach(spans::add);
      Matcher next = Pattern.compile("offset=(\\d+)").matcher(page);
      arguments.put("offset", next.find() ? Integer.valueOf(next.group(1)) : null);
    } while (arguments.get("offset") != null);

    assertThat(spans).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void searchSaysThatItIgnoresAMetricsFunction() {
    assertThat(textOf(call("search", Map.of("query", "{ status = error } | rate()"))))
        .contains("ERROR", "search ignores the metrics function");
    assertThat(textOf(call("search", Map.of("query", "{ name != \"| rate()\" } | count() > 1"))))
        .contains("Spans, newest first: 10")
        .doesNotContain("ignores");
  }

  @ParameterizedTest
  @CsvSource({
    "'{ name = \"contract.call\" } | quantile_over_time(duration, 0.5)', 1",
    "'({ name = \"contract.call\" } | quantile_over_time(duration, 0.5)) * 1000', 1",
    "'{ name = \"contract.call\" } | count_over_time()', 3"
  })
  void aStepWithoutSpansHasACountButNoQuantile(String query, int values) {
    Map<String, Object> arguments = new HashMap<>(between(-480, 240, "query", query));
    arguments.put("steps", 3);

    assertThat(Pattern.compile(":\\d\\d=").matcher(textOf(call("metrics", arguments))).results())
        .hasSize(values);
  }

  @Test
  void everyToolWithATimeRangeTakesRelativeTimes() {
    Map<String, String> required =
        Map.of("query", "{} | rate()", "name", "name", "service", "oslo");
    List<McpSchema.Tool> tools =
        client.listTools().tools().stream()
            .filter(tool -> ((Map<?, ?>) tool.inputSchema().get("properties")).containsKey("start"))
            .toList();

    assertThat(tools).hasSize(14);
    for (McpSchema.Tool tool : tools) {
      Map<String, Object> arguments = new HashMap<>(Map.of("start", "7d", "end", "now-1m"));
      ((List<?>) tool.inputSchema().get("required"))
          .forEach(name -> arguments.put((String) name, required.get((String) name)));
      if (List.of("service", "node").contains(tool.name())) {
        arguments.put("name", "oslo");
      }
      assertThat(call(tool.name(), arguments).isError()).as(tool.name()).isFalse();
    }
  }
}
