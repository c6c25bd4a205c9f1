package io.meshspan.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.Halting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A halt stops the other threads, whatever the receiver does. {@code bench/run halt} times it. */
@Tag("process")
@Timeout(180) // s
final class HaltIT {
  /** Less than an exit waits for a receiver, and more than a busy machine delays a thread. */
  private static final Duration SOONER_THAN_AN_EXIT = Duration.ofSeconds(1);

  private static final String WAIT = "MESHSPAN_EVIDENCE_HALT_WAIT";
  private static final String ENDPOINT = "OTEL_EXPORTER_OTLP_ENDPOINT";

  @AutoClose private final TestBed testBed = TestBed.start();
  @AutoClose private ServerSocket silent;
  @TempDir private Path folder;

  @BeforeEach
  void listenWithoutReading() throws IOException {
    silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    silent.setSoTimeout((int) TestBed.TIMEOUT.toMillis());
  }

  @ParameterizedTest
  @CsvSource({
    "plain, https",
    "interrupted, http",
    "heap, http",
    "twice, http",
    "exit, http",
    "hook, http"
  })
  void aSilentReceiverDoesNotDelayAHaltRightAfterTheStart(String way, String scheme)
      throws Exception {
    assertStops(start(standalone().environment(ENDPOINT, silent(scheme))), way);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExportThatAwaitsItsResponseDoesNotDelayAHalt(boolean isExtension) throws Exception {
    Application application =
        isExtension ? testBed.application(Halting.class).agent(Agents.newest()) : standalone();
    ApplicationProcess process =
        start(
            application
                .environment(ENDPOINT, silent("http"))
                .environment("OTEL_EXPORTER_OTLP_TIMEOUT", "120000"));

    while (true) {
      try (Socket connection = silent.accept()) {
        if (connection.getInputStream().read() >= 0) {
          assertStops(process, "plain");
          return;
        }
      }
    }
  }

  @Test
  void aResolverThatHangsDoesNotDelayAHalt() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/mkfifo")), "needs mkfifo");
    Path hosts = folder.resolve("hosts");
    assertThat(new ProcessBuilder("/usr/bin/mkfifo", hosts.toString()).start().waitFor()).isZero();

    assertStops(
        start(
            standalone()
                .jvmOptions("-Djdk.net.hosts.file=" + hosts)
                .environment(ENDPOINT, "http://traces.example.com:" + silent.getLocalPort())),
        "plain");
  }

  @Test
  void withoutTheReportOfExitsAHaltDoesNotWait() throws Exception {
    ApplicationProcess process =
        start(
            testBed
                .application(Halting.class)
                .agent(Agents.newest())
                .environment(ENDPOINT, silent("http"))
                .environment("MESHSPAN_EVIDENCE_EXIT", "off")
                .environment(WAIT, "1500"));

    assertStops(process, "plain");
  }

  @Test
  void aProcessThatIsNoNodeYetWritesItsHaltToAConnectionThatIsOpenAlready() throws Exception {
    ApplicationProcess process =
        start(
            standalone()
                .environment(ENDPOINT, silent("http"))
                .environment("NO_PORT", "")
                .environment(WAIT, "1500"));

    try (Socket first = silent.accept();
        Socket early = silent.accept()) {
      assertThat(first.getInputStream()).as("closed once it is replaced").isEmpty();
      process.writeLine("plain");

      assertThat(process.awaitExit()).isEqualTo(4);
      assertThat(early.getInputStream())
          .asString(UTF_8)
          .contains("runtime.exit", "java.io.IOException");
    }
  }

  @Test
  void aShutdownHookThatHaltsAfterASignalLeavesTheStopGraceful() throws Exception {
    ApplicationProcess process = start(standalone().environment(WAIT, "1500"));
    testBed.awaitSpan("runtime.status");
    process.ask("signal");

    process.terminate();

    assertThat(process.awaitExit()).isEqualTo(4);
    testBed.awaitSpan("mesh.node_stop");
  }

  @Test
  void theBackendStoresARequestWhoseSenderLeavesAtOnce() throws Exception {
    int requests = 50;
    int port = URI.create(testBed.endpoint()).getPort();
    for (int i = 1; i <= requests; i++) {
      String body =
          String.format(
              Locale.ROOT,
              """
          {"resourceSpans": [{"scopeSpans": [{"spans": [{"name": "left", "traceId": "%032x",
           "spanId": "%016x", "startTimeUnixNano": "%3$d", "endTimeUnixNano": "%3$d"}]}]}]}
          """,
              i,
              i,
              System.currentTimeMillis() * 1_000_000);
      String head =
          "POST /v1/traces HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
              + ("Content-Length: " + body.length() + "\r\n\r\n");
      try (Socket sender = new Socket(InetAddress.getLoopbackAddress(), port)) {
        sender.getOutputStream().write((head + body).getBytes(UTF_8));
      }
    }

    await().atMost(TestBed.TIMEOUT).until(() -> testBed.spans("left").size() == requests);
  }

  private Application standalone() {
    return testBed.application(Halting.class).standalone("").jvmOptions("-Xms32m", "-Xmx32m");
  }

  private String silent(String scheme) {
    return scheme + "://127.0.0.1:" + silent.getLocalPort();
  }

  private ApplicationProcess start(Application application) throws Exception {
    ApplicationProcess process = application.start(folder.resolve("clock").toString());
    process.readLine();
    return process;
  }

  /** The first call decides the code, as it does without the agent. */
  private void assertStops(ApplicationProcess process, String way) throws Exception {
    process.writeLine(way);

    assertThat(process.awaitExit()).as(process.log()).isEqualTo(4);
    ByteBuffer clock = ByteBuffer.wrap(Files.readAllBytes(folder.resolve("clock")));
    assertThat(Duration.ofNanos(clock.getLong(8) - clock.getLong(0)))
        .isLessThan(SOONER_THAN_AN_EXIT);
  }
}
