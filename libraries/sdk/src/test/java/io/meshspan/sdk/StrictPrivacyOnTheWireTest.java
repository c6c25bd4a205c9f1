package io.meshspan.sdk;

import static io.opentelemetry.api.common.AttributeKey.stringArrayKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.catalog.SpanDescription;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the bytes that are sent with strict privacy for planted data. */
final class StrictPrivacyOnTheWireTest {
  private static final String CANARY = "quillfeather";
  private static final String ADDRESS = "203.0.113.77";

  @RegisterExtension final TemporaryProperties properties = new TemporaryProperties();
  @AutoClose private RawReceiver server;

  @BeforeEach
  void beStrict() throws IOException {
    server = new RawReceiver();
    properties.set("meshspan.privacy", "Strict");
    properties.set("meshspan.redaction.key", "a secret of the whole mesh");
  }

  private MeshspanSdk start() {
    return MeshspanSdk.builder()
        .serviceName("shop")
        .endpoint(server.url())
        .asGlobal(false)
        .atExit(MeshspanSdk.AtExit.NOTHING)
        .start();
  }

  private String sent(Consumer<MeshspanSdk> work) {
    try (MeshspanSdk sdk = start()) {
      work.accept(sdk);
      assertThat(sdk.flush(Duration.ofSeconds(60))).isEqualTo(new FlushResult.Complete());
    }
    return server.text();
  }

  @ParameterizedTest
  @CsvSource({"meshspan, off", "meshspan, on", "opentelemetry, on"})
  void noPartOfAForeignSpanHasUsersData(String engine, String tailSampling) {
    properties.set("meshspan.span.engine", engine);
    properties.set("meshspan.tail.sampling", tailSampling);
    properties.set("meshspan.tail.share", "0.5");
    properties.set("otel.resource.attributes", "process.command_line=" + CANARY + ",host.name=h7");

    assertThat(sent(StrictPrivacyOnTheWireTest::serveRequest))
        .doesNotContain(CANARY, ADDRESS, "user.id")
        .contains("GET /users/{id}", "java.lang.IllegalStateException", "serveRequest", "h7", "th:")
        .contains("Caused by: java.io.IOException: … Broken pipe");
  }

  @Test
  void standardPrivacySendsThatData() {
    properties.set("meshspan.privacy", "standard");
    assertThat(sent(StrictPrivacyOnTheWireTest::serveRequest)).contains(CANARY, ADDRESS, "user.id");
  }

  private static void serveRequest(MeshspanSdk sdk) {
    TraceState state =
        TraceState.builder().put("vendor", CANARY).put("ot", "th:0;x:" + CANARY).build();
    SpanContext caller =
        SpanContext.createFromRemoteParent(
            "f".repeat(32), "1".repeat(16), TraceFlags.getSampled(), state);
    Attributes data =
        Attributes.builder()
            .put("client.address", ADDRESS)
            .put("network.peer.address", ADDRESS)
            .put("server.address", CANARY + ".example.com")
            .put("url.path", "/users/" + CANARY)
            .put("url.query", "name=" + CANARY)
            .put("db.query.text", "SELECT '" + CANARY + "'")
            .put("error.type", ADDRESS)
            .put("user.id", 4711)
            .put(CANARY, true)
            .put("raft.term", CANARY)
            .put(stringArrayKey("raft.vote.outcome"), List.of(CANARY))
            .put("http.request.method", "GET")
            .put("http.route", "/users/{id}")
            .put("rpc.method", Value.of(Map.of(CANARY, Value.of(CANARY))))
            .build();
    Tracer tracer = sdk.openTelemetry().getTracer("tenant " + CANARY, "of " + CANARY);
    for (String name : List.of("GET /users/{id}", "GET /users/" + CANARY, CANARY)) {
      Span span =
          tracer
              .spanBuilder(name)
              .setParent(Context.root().with(Span.wrap(caller)))
              .setSpanKind(SpanKind.SERVER)
              .setAllAttributes(data)
              .addLink(caller, data)
              .startSpan();
      String forged =
          "\n\tat " + CANARY + ".Home.run(Home.java:1)\nCaused by: a." + CANARY + "Error";
      Throwable cause = new IOException("Broken pipe to " + ADDRESS + "\nCaused by: " + CANARY);
      cause.setStackTrace(
          new StackTraceElement[] {
            new StackTraceElement(CANARY, CANARY, "1", "Job", "run", "/home/" + CANARY, 1)
          });
      span.addEvent("login of " + CANARY, data)
          .recordException(new IllegalStateException(CANARY + forged, cause))
          .setStatus(StatusCode.ERROR, "no stock for " + CANARY)
          .end();
    }
  }

  @Test
  void onlyTheDeploymentsOwnNamesPassInAnySpanOfTheRegistry() {
    long seed = Long.getLong("test.seed", 74);
    Random random = new Random(seed);
    Map<String, String> rules = SpanCatalog.strictRules();
    String text =
        sent(
            sdk -> {
              Tracer tracer = sdk.unsampled().getTracer("test");
              for (SpanDescription span : SpanCatalog.spans()) {
                AttributesBuilder planted = Attributes.builder();
                attributesOf(span)
                    .map(AttributeDescription::key)
                    .filter(key -> !"keep".equals(rules.get(key)))
                    .forEach(key -> plant(planted, key, random));
                tracer.spanBuilder(span.name()).setAllAttributes(planted.build()).startSpan().end();
              }
            });

    assertThat(text)
        .as("with -Dtest.seed=%d", seed)
        .contains("runtime.thread_stall", "messaging.destination.name")
        .doesNotContain(CANARY, ADDRESS);
  }

  private static Stream<AttributeDescription> attributesOf(SpanDescription span) {
    return Stream.of(
            span.required().stream(),
            span.optional().stream(),
            span.events().stream().flatMap(event -> event.attributes().stream()))
        .flatMap(each -> each);
  }

  private static void plant(AttributesBuilder attributes, String key, Random random) {
    List<String> places =
        List.of(
            "topic $",
            "$ and more",
            "$@example.com",
            "/home/a $/x-1",
            "client c (group $, address #)",
            "#",
            "#-3",
            "hidden #1 $",
            "Connection refused by $",
            "a.BException: $\n\tat $//a.B.c(B.java:1)",
            "hmac:0123456789abcdef $");
    String value =
        places.get(random.nextInt(places.size())).replace("$", CANARY).replace("#", ADDRESS);
    if (random.nextBoolean()) {
      attributes.put(stringKey(key), value);
    } else {
      attributes.put(stringArrayKey(key), List.of("heap", value));
    }
  }

  @Test
  void logsAndMetricsAreNotExported() {
    properties.set("otel.logs.exporter", "otlp");
    properties.set("otel.metrics.exporter", "otlp");
    String text =
        sent(
            sdk -> {
              sdk.openTelemetry()
                  .getLogsBridge()
                  .get("a")
                  .logRecordBuilder()
                  .setBody(CANARY)
                  .emit();
              sdk.openTelemetry().getMeter("a").counterBuilder(CANARY).build().add(1);
              sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
            });
    assertThat(text).contains("raft.leader_election", "node-1").doesNotContain(CANARY);
  }

  @Test
  void aConfigurationFileIsNoWayAround(@TempDir Path folder) throws IOException {
    String yaml =
        """
        file_format: "1.0"
        resource: {attributes: [{name: owner, value: CANARY}]}
        tracer_provider: {processors: [{batch: {exporter: {otlp_http: {endpoint: "URL/v1/traces"}}}}]}
        logger_provider: {processors: [{batch: {exporter: {otlp_http: {endpoint: "URL/v1/logs"}}}}]}
        meter_provider: {readers: [{periodic: {exporter: {otlp_http: {endpoint: "URL/v1/metrics"}}}}]}
        """;
    Path file =
        Files.writeString(
            folder.resolve("otel.yaml"),
            yaml.replace("CANARY", CANARY).replace("URL", server.url()));
    properties.set("otel.config.file", file.toString());

    try (MeshspanSdk sdk = start()) {
      serveRequest(sdk);
      sdk.openTelemetry().getLogsBridge().get("a").logRecordBuilder().setBody(CANARY).emit();
      sdk.openTelemetry().getMeter("a").counterBuilder(CANARY).build().add(1);
    }

    assertThat(server.text()).contains("GET /users/{id}").doesNotContain(CANARY, ADDRESS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep", "drop"})
  void aContradictingRedactionSendsNothing(String redaction) {
    properties.set("meshspan.redaction", redaction);
    try (MeshspanSdk sdk = start()) {
      assertThat(sdk.status().state()).isEqualTo(TracingStatus.State.FAILED);
    }
  }
}
