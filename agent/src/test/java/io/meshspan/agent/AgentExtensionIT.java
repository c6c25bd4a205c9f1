package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.examples.OrderCluster;
import io.meshspan.examples.PriceList;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the packaged extension in the real agent, on applications without any tracing code. */
@Timeout(120) // s
final class AgentExtensionIT {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path AGENTS = Path.of("target", "agent");
  private static final Path EXTENSION = Path.of("target", "meshspan-agent-extension.jar");
  private static final Pattern LIBRARIES =
      Pattern.compile(
          "(meshspan-api|opentelemetry-(api|context|common)|slf4j-api|ratis-(?!trace)|metrics"
              + "|pekko|config|ssl-config|scala-library|reactive-streams|agrona|asn-one)");

  private final HttpClient http = HttpClient.newHttpClient();
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final List<Process> applications = new ArrayList<>();
  @TempDir Path folder;

  @AfterEach
  void end() {
    applications.forEach(Process::destroyForcibly); // in case the test failed
    backend.close();
  }

  /** The newest supported version, and in a soak run also the oldest. */
  static Stream<Path> agents() throws IOException {
    try (Stream<Path> files = Files.list(AGENTS)) {
      return files
          .sorted(Comparator.reverseOrder())
          .limit(Boolean.getBoolean("test.soak") ? 2 : 1)
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("agents")
  @Tag("rounds")
  void tracesARequestFromHttpToTheRaftLog(Path agent) throws Exception {
    Process application = startPrices(agent, Map.of("MESHSPAN_REDACT", "user_agent.original"));
    int port = port(application);
    assertThat(get("http://127.0.0.1:" + port + "/prices")).isEqualTo("6 EUR");

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(spans()).containsKeys("GET /prices", "raft.commit"));
    Map<String, JsonNode> spans = spans();
    JsonNode request = spans.get("GET /prices");
    assertThat(spans.get("ml.inference").path("traceID")).isEqualTo(request.path("traceID"));
    assertThat(tag(spans.get("ml.inference"), "ml.model.name")).isEqualTo("linear");
    assertThat(spans.get("raft.commit").path("references").findValuesAsText("traceID"))
        .contains(request.path("traceID").asText());
    assertThat(tag(request, "user_agent.original")).startsWith("hmac:");

    end(application);
  }

  @ParameterizedTest
  @MethodSource("agents")
  @Tag("rounds")
  void tracesMembershipOfAPekkoCluster(Path agent) throws Exception {
    Process application = start(agent, OrderCluster.class, List.of(), Map.of());
    assertThat(firstLine(application)).isEqualTo("started");
    awaitMembership("mesh.nodes.discovered");

    application.getOutputStream().write('\n');
    application.getOutputStream().flush();
    awaitMembership("mesh.nodes.lost");
    end(application);
  }

  /** Waits until a node has logged that it discovered or lost the other. */
  private void awaitMembership(String change) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () ->
                assertThat(allSpans())
                    .filteredOn(span -> name(span).equals("mesh.node_discovery"))
                    .extracting(span -> tag(span, change))
                    .contains("1"));
  }

  @Test
  void theAgentCanUseMeshspansEngine() throws Exception {
    Path newest = agents().findFirst().orElseThrow();
    Process application = startPrices(newest, Map.of("MESHSPAN_SPAN_ENGINE", "meshspan"));
    int port = port(application);
    assertThat(get("http://127.0.0.1:" + port + "/prices")).isEqualTo("6 EUR");
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(spans()).containsKeys("GET /prices", "ml.inference"));
    assertThat(tag(spans().get("GET /prices"), "thread.name")).isNotEmpty();
    end(application);
    assertThat(Files.readString(folder.resolve("errors")))
        .doesNotContain("recorded by OpenTelemetry's engine", "Exception");
  }

  private static void end(Process application) throws IOException, InterruptedException {
    application.getOutputStream().close();
    assertThat(application.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(application.exitValue()).isZero();
  }

  private Process startPrices(Path agent, Map<String, String> environment) throws IOException {
    List<String> arguments =
        List.of(String.valueOf(FreePorts.one()), folder.resolve("log").toString());
    return start(agent, PriceList.class, arguments, environment);
  }

  private Process start(
      Path agent, Class<?> application, List<String> arguments, Map<String, String> environment)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")); // it only lives for seconds
    command.add("-javaagent:" + agent);
    command.add("-Dotel.javaagent.extensions=" + EXTENSION);
    command.addAll(List.of("-cp", classPathOfTheApplication(), application.getName()));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(folder.resolve("errors").toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + backend.otlpHttpPort(),
                "OTEL_SERVICE_NAME",
                "prices",
                "OTEL_METRICS_EXPORTER",
                "none",
                "OTEL_LOGS_EXPORTER",
                "none"));
    builder.environment().putAll(environment);
    Process started = builder.start();
    applications.add(started);
    return started;
  }

  /**
   * The application's own class path, without OpenTelemetry's SDK and Meshspan's instrumentation.
   */
  private static String classPathOfTheApplication() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(
            entry ->
                entry.endsWith("test-classes")
                    || LIBRARIES.matcher(Path.of(entry).getFileName().toString()).lookingAt()
                    || entry.matches(".*[/\\\\]api[/\\\\]target[/\\\\]classes"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private int port(Process application) throws IOException {
    return Integer.parseInt(firstLine(application).replace("port ", ""));
  }

  private String firstLine(Process application) throws IOException {
    String line = application.inputReader(StandardCharsets.UTF_8).readLine();
    if (line == null) {
      throw new AssertionError(Files.readString(folder.resolve("errors")));
    }
    return line;
  }

  /** The newest version of each artifact, by name. */
  private Map<String, JsonNode> spans() throws IOException, InterruptedException {
    return allSpans().stream()
        .collect(Collectors.toMap(AgentExtensionIT::name, span -> span, (first, next) -> next));
  }

  private List<JsonNode> allSpans() throws IOException, InterruptedException {
    JsonNode traces =
        JSON.readTree(
            get(
                "http://127.0.0.1:"
                    + backend.queryPort()
                    + "/api/traces?limit=100&service=prices"));
    return StreamSupport.stream(traces.path("data").spliterator(), false)
        .flatMap(trace -> StreamSupport.stream(trace.path("spans").spliterator(), false))
        .toList();
  }

  private static String name(JsonNode span) {
    return span.path("operationName").asText();
  }

  private static String tag(JsonNode span, String key) {
    return StreamSupport.stream(span.path("tags").spliterator(), false)
        .filter(tag -> tag.path("key").asText().equals(key))
        .map(tag -> tag.path("value").asText())
        .findFirst()
        .orElse("");
  }

  private String get(String url) throws IOException, InterruptedException {
    return http.send(
            HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
