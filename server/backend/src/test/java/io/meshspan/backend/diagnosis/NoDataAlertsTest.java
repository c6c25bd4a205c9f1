package io.meshspan.backend.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.meshspan.backend.alerting.AlertTarget;
import io.meshspan.backend.alerting.AlertingConfig;
import io.meshspan.backend.alerting.Explanations;
import io.meshspan.backend.alerting.Findings;
import io.meshspan.diagnosis.FindingsFile;
import io.meshspan.diagnosis.Recording;
import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.diagnosis.settings.SettingsParser;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a webhook is told when spans stop, on simulated time. */
final class NoDataAlertsTest {
  private final SimulatedTime time = new SimulatedTime();
  private final List<String> posts = new CopyOnWriteArrayList<>();

  /** The servers that send a status every five seconds. */
  private final Set<String> running = new TreeSet<>(List.of("a", "b", "c", "d", "e", "f"));

  private HttpServer webhook;
  private LocalDiagnosis backend;
  private long lastId;

  @TempDir Path data;

  @BeforeEach
  void startWebhookAndBackend() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          posts.add(new ObjectMapper().readTree(exchange.getRequestBody()).path("text").asText());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
    start(data);
  }

  @AfterEach
  void stop() {
    backend.close();
    webhook.stop(0);
  }

  private void start(Path directory) {
    start(directory, DiagnosisSettings.DEFAULTS);
  }

  private void start(Path directory, DiagnosisSettings settings) {
    backend = new LocalDiagnosis(time, Optional.of(directory), settings, any -> {});
    AlertTarget target = AlertTarget.of("http://127.0.0.1:" + webhook.getAddress().getPort());
    backend.start(
        new AlertingConfig(
            Optional.of(target), Confidence.LIKELY, List.of(), Set.of(), Optional.empty()),
        URI.create("http://page"),
        Explanations.NONE);
  }

  private void run(int seconds) {
    for (int i = 0; i < seconds; i += 5) {
      running.forEach(node -> send(node, "runtime.status"));
      time.advance(Duration.ofSeconds(5));
    }
  }

  private void send(String node, String name) {
    lastId++;
    backend.onStored(
        List.of(
            Span.builder(new TraceId(1, lastId), new SpanId(lastId), name)
                .times(time.nanoTime(), time.nanoTime())
                .resource(
                    new Resource(
                        List.of(
                            Attribute.of("service.name", "cache"),
                            Attribute.of("service.instance.id", node))))
                .attributes(List.of(Attribute.of("runtime.status.period", 5)))
                .build()));
  }

  private List<String> posts() {
    await().until(() -> backend.deliveries().get(0).pending() == 0);
    return posts;
  }

  private List<String> openFindings() {
    return backend.findings().stream()
        .filter(each -> each.isOpen() && !each.report().kind().equals("clock-skew"))
        .map(each -> each.report().kind() + " " + each.report().subjectTexts().get(0))
        .toList();
  }

  @Test
  @Tag("slow")
  void aStuckConsumerIsNotResolvedWhenItsClusterFallsSilent() throws IOException {
    running.clear();
    Queue<Span> unsent = new ArrayDeque<>(Recording.read("kafka-consumers", time.now()));
    while (openFindings().stream().noneMatch("stuck-consumer billing"::equals)) {
      List<Span> batch = new ArrayList<>();
      while (unsent.element().endEpochNanos() <= time.now()) {
        batch.add(unsent.remove());
      }
      backend.onStored(batch);
      time.advance(Duration.ofMillis(500));
    }
    time.advance(Duration.ofSeconds(1));
    int before = posts().size();

    run(300);
    backend.close();
    start(data);
    run(300);

    List<String> later = List.copyOf(posts()).subList(before, posts.size());
    assertThat(later).noneMatch(each -> each.startsWith("[Resolved]"));
    assertThat(later)
        .anyMatch(
            each -> each.matches("(?s)\\[No data].*billing.*Unverified since .*stays open.*"));
    assertThat(later)
        .filteredOn(each -> each.startsWith("[Firing]"))
        .singleElement()
        .asString()
        .contains("kafka-1, kafka-2 and kafka-3 stopped together", "pipeline");
  }

  @ParameterizedTest
  @ValueSource(ints = {-600, -10, 10, 600})
  void serversThatStopAtAStepOfTheClockAreReportedAndNoOthers(int seconds) {
    time.stepClock(Duration.ofSeconds(-seconds));
    run(120);

    time.stepClock(Duration.ofSeconds(seconds));
    running.remove("a");
    run(30);
    running.remove("b");
    run(60);

    assertThat(openFindings()).containsExactlyInAnyOrder("silent cache a", "silent cache b");
    assertThat(backend.findings()).noneMatch(each -> each.report().kind().equals("no-data"));
  }

  @ParameterizedTest
  @ValueSource(ints = {-86_400, 86_400})
  @Tag("slow")
  void aStepOfTheClockNeitherResolvesNorRepeatsAnAlertAboutSilence(int seconds) {
    run(60);
    running.clear();
    run(90);

    time.stepClock(Duration.ofSeconds(seconds));
    run(300);

    assertThat(posts()).singleElement().asString().startsWith("[Firing] No data");
    assertThat(backend.forget(MeshId.DEFAULT, "cache")).isTrue();
    run(5);
    assertThat(posts()).last().asString().startsWith("[Closed without data]");
  }

  @Test
  void anAcceptanceIsPostedAndSavesTheBaselinesAtOnce(@TempDir Path other) {
    backend.close();
    Finding stall = Findings.unverified(Findings.of(1, "stall", "oslo"));
    new FindingsFile(other.resolve("findings.json")).write(List.of(stall), time.now());
    start(other);
    backend.onStored(
        List.of(
            Span.builder(new TraceId(2, 1), new SpanId(1), "GET /")
                .kind(SpanKind.SERVER)
                .times(time.now() - 1_000, time.now())
                .resource(new Resource(List.of(Attribute.of("service.name", "shop"))))
                .build()));
    run(20);
    assertThat(other.resolve("baselines.json")).doesNotExist();

    backend.accept(List.of(stall), "ada");
    time.advance(Duration.ofSeconds(1));

    assertThat(other.resolve("baselines.json")).exists();
    assertThat(posts()).last().asString().startsWith("[Accepted]").contains("by ada");
  }

  @Test
  void aServiceThatIsIgnoredSinceARestartIsNotMissed() {
    run(60);
    backend.close();
    assertThat(data.resolve("senders.json")).exists();
    assertThat(data.resolve("findings.json")).doesNotExist();

    start(data, new SettingsParser(FindingKinds.ofBuild()).parse("ignore-services: cache"));
    run(120);

    assertThat(backend.findings()).isEmpty();
  }

  @Test
  void aCrashOfTheBackendLosesNeitherAShutdownNorAPromisedStatus(@TempDir Path afterCrash)
      throws IOException {
    run(60);
    for (String node : List.of("a", "b")) {
      running.remove(node);
      send(node, "mesh.node_stop");
    }
    run(5);
    Files.copy(data.resolve("senders.json"), afterCrash.resolve("senders.json"));
    backend.close();
    running.clear();

    start(afterCrash);
    run(70);

    assertThat(backend.findings())
        .singleElement()
        .matches(Finding::isOpen)
        .matches(each -> each.report().sentence().startsWith("No data from cache (4 nodes)"));
  }
}
