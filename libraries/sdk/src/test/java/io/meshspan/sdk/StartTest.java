package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.api.Meshspan;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StartTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private Backend backend;

  @BeforeAll
  void startBackend() {
    backend = Backend.start(BackendConfig.onFreePorts());
  }

  @AfterAll
  void stopBackend() {
    backend.close();
  }

  @BeforeEach
  @AfterEach
  void resetGlobalOpenTelemetry() {
    GlobalOpenTelemetry.resetForTest();
  }

  private MeshspanSdk.Builder builder(String service) {
    return MeshspanSdk.builder()
        .serviceName(service)
        .endpoint("http://127.0.0.1:" + backend.otlpHttpPort())
        .atExit(MeshspanSdk.AtExit.NOTHING);
  }

  private static void recordSpan(Meshspan meshspan) {
    meshspan.raft().leaderElection(7, "node-1").run(span -> span.votesReceived(3));
  }

  @Test
  void startAndStopAreRecordedOnRequestWhateverTheSamplerSays() throws Exception {
    System.setProperty("meshspan.node.lifecycle", "on");
    System.setProperty("otel.traces.sampler", "always_off");
    try (MeshspanSdk sdk = builder("announcing").nodeId("node-8").start()) {
      recordSpan(sdk.meshspan());
    } finally {
      System.clearProperty("meshspan.node.lifecycle");
      System.clearProperty("otel.traces.sampler");
    }

    assertThat(new ReceivedTraces(backend).spanNamesOf("announcing"))
        .containsExactlyInAnyOrder("mesh.node_start", "mesh.node_stop");
  }

  @Test
  void spansArriveWithTheResource() throws Exception {
    try (MeshspanSdk sdk = builder("one-line").nodeId("node-9").start()) {
      recordSpan(sdk.meshspan());
      assertThat(sdk.flush(LONG)).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.delivered()).isEqualTo(new Delivery.Figures(1, 0));
    }

    Map<String, String> resource = new ReceivedTraces(backend).resourceOf("one-line");
    assertThat(resource).containsEntry("mesh.node.id", "node-9");
    assertThat(resource.get("service.instance.id")).isNotBlank();
    assertThat(resource).containsEntry("telemetry.sdk.language", "java");
  }

  @Test
  void theStartedSdkIsTheGlobalOpenTelemetry() {
    try (MeshspanSdk sdk = builder("global").start()) {
      recordSpan(Meshspan.global());
      assertThat(sdk.flush(LONG).isComplete()).isTrue();
      assertThat(sdk.delivered().exported()).isEqualTo(1);
    }
  }

  @Test
  void anUnlimitedCloseTimeoutLosesNoSpan() {
    Duration forEver = Duration.ofSeconds(Long.MAX_VALUE);
    MeshspanSdk sdk = builder("patient").shutdownLimit(forEver).start();
    recordSpan(sdk.meshspan());
    assertThat(sdk.flush(forEver).isComplete()).isTrue();
    recordSpan(sdk.meshspan());
    sdk.close();
    assertThat(sdk.delivered()).isEqualTo(new Delivery.Figures(2, 0));
  }

  @Test
  void closeFlushesAndIsIdempotent() throws Exception {
    MeshspanSdk sdk = builder("closing").start();
    for (int i = 0; i < 5_000; i++) {
      recordSpan(sdk.meshspan());
    }

    sdk.close();
    sdk.close();

    assertThat(sdk.delivered()).isEqualTo(new Delivery.Figures(5_000, 0));
    assertThat(new ReceivedTraces(backend).services()).contains("closing");
  }

  @Test
  void aSecondStartSharesTheFirstSdk() {
    try (MeshspanSdk first = builder("first").start()) {
      MeshspanSdk second = builder("second").start();
      recordSpan(second.meshspan());
      assertThat(second.flush(LONG)).isEqualTo(new FlushResult.NotOurs());
      second.close();

      recordSpan(first.meshspan());
      assertThat(first.flush(LONG)).isEqualTo(new FlushResult.Complete());
      assertThat(first.delivered().exported()).isEqualTo(2);
    }
  }

  @Test
  void startsAgainAfterClose() {
    Meshspan kept = Meshspan.global();
    for (String service : List.of("first-context", "second-context")) {
      try (MeshspanSdk sdk = builder(service).start()) {
        recordSpan(kept);
        Tracers.OF_A_LIBRARY.spanBuilder("by a library").startSpan().end();
        assertThat(sdk.flush(LONG)).isEqualTo(new FlushResult.Complete());
        assertThat(sdk.delivered().exported()).isEqualTo(2);
      }
    }
  }

  /** A library whose tracer is created at its first use, after the first start. */
  private static final class Tracers {
    private static final Tracer OF_A_LIBRARY = GlobalOpenTelemetry.getTracer("library");
  }

  @Test
  void startsAfterALibraryHasSetTheGlobalToNoop() {
    GlobalOpenTelemetry.getTracer("early").spanBuilder("early").startSpan().end();
    try (MeshspanSdk sdk = builder("late").start()) {
      recordSpan(Meshspan.global());
      GlobalOpenTelemetry.getTracer("later").spanBuilder("later").startSpan().end();
      assertThat(sdk.flush(LONG)).isEqualTo(new FlushResult.Complete());
      assertThat(sdk.delivered().exported()).isEqualTo(2);
    }
  }

  @Test
  void anSdkThatIsNotGlobalTracesIndependently() {
    try (MeshspanSdk global = builder("global").start();
        MeshspanSdk own = builder("own").asGlobal(false).start()) {
      recordSpan(own.meshspan());
      recordSpan(Meshspan.global());
      assertThat(own.flush(LONG)).isEqualTo(new FlushResult.Complete());
      assertThat(global.flush(LONG)).isEqualTo(new FlushResult.Complete());
      assertThat(List.of(own.delivered().exported(), global.delivered().exported()))
          .containsExactly(1L, 1L);
    }
  }

  @Test
  void reportsWhetherItTracesAndWhyNot() {
    try (MeshspanSdk first = builder("first").start();
        MeshspanSdk second = builder("second").start();
        MeshspanSdk off =
            builder("off").asGlobal(false).settings(Map.of("OTEL_SDK_DISABLED", "true")).start()) {
      assertThat(first.status().state()).isEqualTo(TracingStatus.State.EXPORTING);
      assertThat(first.status().detail()).contains("127.0.0.1:" + backend.otlpHttpPort());
      assertThat(second.status().state()).isEqualTo(TracingStatus.State.JOINED);
      assertThat(second.isTracing()).isTrue();
      assertThat(off.status())
          .isEqualTo(new TracingStatus(TracingStatus.State.DISABLED, "OTEL_SDK_DISABLED is true"));
      assertThat(off.isTracing()).isFalse();
    }
  }

  @Test
  void headersAttributesAndSettingsCanBeSetInCode() throws Exception {
    List<Map<String, List<String>>> requests = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestHeaders());
          exchange.getResponseHeaders().set("Content-Type", "application/x-protobuf");
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    try (MeshspanSdk sdk =
        builder("with-token")
            .endpoint("http://127.0.0.1:" + server.getAddress().getPort())
            .headers(Map.of("Authorization", "Basic dXNlcjp+/+=="))
            .settings(Map.of("otel.exporter.otlp.compression", "gzip"))
            .start()) {
      recordSpan(sdk.meshspan());
      assertThat(sdk.flush(LONG)).isEqualTo(new FlushResult.Complete());
    } finally {
      server.stop(0);
    }
    assertThat(requests.get(0))
        .containsEntry("Authorization", List.of("Basic dXNlcjp+/+=="))
        .containsEntry("Content-encoding", List.of("gzip"));

    try (MeshspanSdk sdk =
        builder("described")
            .resourceAttributes(Map.of("deployment.environment.name", "staging"))
            .start()) {
      recordSpan(sdk.meshspan());
      assertThat(sdk.flush(LONG)).isEqualTo(new FlushResult.Complete());
    }
    assertThat(new ReceivedTraces(backend).resourceOf("described"))
        .containsEntry("deployment.environment.name", "staging");
  }

  @Test
  void anExistingGlobalOpenTelemetryIsUsedAndNotClosed() {
    InMemorySpanExporter theirs = InMemorySpanExporter.create();
    OpenTelemetrySdk agent =
        OpenTelemetrySdk.builder()
            .setTracerProvider(
                SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(theirs))
                    .build())
            .buildAndRegisterGlobal();

    MeshspanSdk sdk = builder("joining").start();
    recordSpan(sdk.meshspan());
    sdk.close();
    recordSpan(Meshspan.of(agent));

    assertThat(theirs.getFinishedSpanItems()).hasSize(2);
  }

  @Test
  void aClosedSdkIsGarbageCollected() {
    MeshspanSdk sdk = builder("short").atExit(MeshspanSdk.AtExit.FLUSH).asGlobal(false).start();
    WeakReference<OpenTelemetry> closed = new WeakReference<>(sdk.openTelemetry());
    sdk.close();
    sdk = null;
    await()
        .untilAsserted(
            () -> {
              System.gc();
              assertThat(closed.refersTo(null)).isTrue();
            });
  }

  @Test
  void aTimeoutOfZeroIsRejected() {
    assertThatThrownBy(() -> MeshspanSdk.builder().shutdownLimit(Duration.ZERO))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("more than zero");
  }
}
