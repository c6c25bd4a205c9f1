package io.meshspan.agent.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.Ending;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each way to end a process, before and after it has become a node. */
@Tag("process")
@Timeout(300) // s
final class ExitIT {
  private static final String EXIT = "runtime.exit";

  /** The default is too short for a busy machine, and for a halt right after the start. */
  private static final String HALT_WAIT = "MESHSPAN_EVIDENCE_HALT_WAIT";

  private static final String PRLIMIT = "/usr/bin/prlimit";

  @AutoClose private final TestBed testBed = TestBed.start();

  @ParameterizedTest
  @CsvSource({
    "throw, 1, uncaught, , exception.message, Cannot open the journal",
    "log exit, 3, exit, take, exception.message, Cannot open the journal",
    "log zero, 0, exit, take, runtime.message.text, The start has failed",
    "trace halt, 4, halt, take, exception.message, Cannot open the journal",
    "print exit, 3, exit, take, runtime.message.text, Cannot open the journal",
    "hook zero, 5, halt, failToStop, runtime.message.text, Cannot close the journal",
    "heap, 1, uncaught, , exception.message, Java heap space",
    "thread, 1, uncaught, , exception.message, unable to create native thread",
    "files, 1, uncaught, , exception.message, Too many open files"
  })
  void aFailedStartSendsOnlyItsExit(
      String steps, long code, String reason, String method, String attribute, String text)
      throws Exception {
    ApplicationProcess process =
        application("shop").jvmOptions(steps.equals("thread") ? "-Xss512m" : "-Xss1m").start();
    take(process, steps);

    assertThat(process.awaitExit()).isEqualTo(code);

    assertThat(process.log()).doesNotContain("[meshspan]", "io.meshspan.agent");
    Map<String, Object> exit = testBed.awaitSpan(EXIT).attributes();
    assertThat(exit)
        .containsEntry("runtime.exit.reason", reason)
        .containsEntry("process.exit.code", code)
        .containsEntry("runtime.node.pending", true)
        .containsEntry("runtime.node.expected", "shop")
        .containsKeys("runtime.launch.id", "runtime.uptime");
    assertThat(exit.get("code.function.name"))
        .isEqualTo(method == null ? null : Ending.class.getName() + "." + method);
    assertThat(exit.get(attribute)).asString().contains(text);
    assertThat(testBed.spans(EXIT)).hasSize(1);
    assertThat(testBed.spansAsJson()).doesNotContain("Zq7secret", "mesh.node");
  }

  @Test
  void anOrderlyEndOfAProcessThatIsNoNodeSendsNothing() throws Exception {
    ApplicationProcess process = application("tool").start();
    take(process, "warn trace zero");
    process.finish();

    assertThat(testBed.spans(EXIT)).isEmpty();
  }

  /** The processes run together, since each takes some seconds to become a node. */
  @Test
  void aNodeSendsOneExitAndAnnouncesOnlyAnOrderlyStop() throws Exception {
    Map<String, String> steps =
        Map.of(
            "signal",
            "log wait",
            "finished",
            "return",
            "exit",
            "hook warn log exit",
            "uncaught",
            "heap",
            "halt",
            "halt");
    Map<String, ApplicationProcess> nodes = new HashMap<>();
    for (String reason : steps.keySet()) {
      nodes.put(reason, application(reason).start("listen"));
    }
    steps.keySet().forEach(node -> awaitSpan("runtime.status", node));

    for (String reason : steps.keySet()) {
      take(nodes.get(reason), steps.get(reason));
      if (reason.equals("signal")) {
        awaitSpan("runtime.message", reason);
        nodes.get(reason).terminate();
      }
      nodes.get(reason).awaitExit();
      assertThat(awaitSpan(EXIT, reason))
          .containsEntry("runtime.exit.reason", reason)
          .doesNotContainKey("runtime.node.pending");
    }

    assertThat(testBed.spans(EXIT)).hasSize(steps.size());
    assertThat(awaitSpan(EXIT, "signal")).doesNotContainKey("exception.type");
    assertThat(awaitSpan(EXIT, "uncaught")).containsEntry("exception.message", "Java heap space");
    assertThat(testBed.spansAsJson()).contains("The journal is nearly full");
    assertThat(testBed.spans("mesh.node_stop"))
        .extracting(span -> span.resource().get("mesh.node.id"))
        .containsExactlyInAnyOrder("signal", "finished");
  }

  @Test
  void aNodeThatLivesOnWithoutDescriptorsAndHeapSaysSo() throws Exception {
    ApplicationProcess files = application("files").start("listen");
    ApplicationProcess heap = application("heap").start("listen");
    awaitSpan("runtime.status", "files");
    awaitSpan("runtime.status", "heap");

    take(files, "worker-files wait");
    take(heap, "worker-heap wait");

    assertThat(awaitSpan("runtime.message", "heap"))
        .containsEntry("exception.message", "Java heap space");
    assertThat(awaitSpan("runtime.message", "files").get("exception.message"))
        .asString()
        .contains("Too many open files");
  }

  @Test
  void aSilentBackendGetsItsTokenAndNoLaterExitOvertakesTheHalt(@TempDir Path folder)
      throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "ours\n");
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      silent.setSoTimeout((int) TestBed.TIMEOUT.toMillis());
      ApplicationProcess process =
          testBed
              .application(Ending.class)
              .standalone(
                  "endpoint=http://127.0.0.1:" + silent.getLocalPort() + ",token-file=" + token)
              .environment("OTEL_EXPORTER_OTLP_HEADERS", "api-key=theirs")
              .environment(HALT_WAIT, "1500")
              .start();
      take(process, "hook rival halt");

      assertThat(process.awaitExit()).isEqualTo(4);

      assertThat(process.log()).isEmpty();
      String request = "";
      while (request.isEmpty()) { // a connection may have been opened in advance
        try (Socket connection = silent.accept()) {
          request = new String(connection.getInputStream().readAllBytes(), UTF_8);
        }
      }
      assertThat(request)
          .contains("POST /v1/traces ", "Authorization: Bearer ours\r\n", EXIT)
          .doesNotContain("theirs");
    }
  }

  @Test
  void anAddressThatAnswersWithAnErrorIsPassedOver(@TempDir Path folder) throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "needs Linux, for 127.0.0.2");
    int port = URI.create(testBed.endpoint()).getPort();
    Path hosts =
        Files.writeString(folder.resolve("hosts"), "127.0.0.2 localhost\n127.0.0.1 localhost\n");
    HttpServer broken =
        HttpServer.create(new InetSocketAddress(InetAddress.getAllByName("127.0.0.2")[0], port), 0);
    broken.createContext("/", exchange -> exchange.sendResponseHeaders(503, -1));
    broken.start();
    try {
      take(
          application("shop")
              .jvmOptions("-Djdk.net.hosts.file=" + hosts)
              .environment("OTEL_EXPORTER_OTLP_ENDPOINT", "http://localhost:" + port)
              .start(),
          "exit");

      assertThat(testBed.awaitSpan(EXIT).attributes()).containsEntry("process.exit.code", 3L);
    } finally {
      broken.stop(0);
    }
  }

  private Application application(String node) {
    return testBed
        .application(Ending.class)
        .standalone("")
        .jvmOptions("-Xms32m", "-Xmx32m")
        .environment(HALT_WAIT, "1500")
        .environment("MESHSPAN_NODE_ID", node)
        .environment("CUSTOMER", "Zq7secret");
  }

  private static void take(ApplicationProcess process, String steps) throws Exception {
    assertThat(process.readLine()).isEqualTo("started");
    if (steps.contains("files") || steps.equals("thread")) {
      assumeTrue(Files.exists(Path.of(PRLIMIT)), "needs prlimit, of Linux's package util-linux");
      String option =
          steps.equals("thread") ? "--as=" + (mappedBytes(process) + (400 << 20)) : "--nofile=128";
      Process limit = new ProcessBuilder(PRLIMIT, option, "--pid=" + process.pid()).start();
      assertThat(limit.waitFor()).isZero();
    }
    process.writeLine(steps);
  }

  private static long mappedBytes(ApplicationProcess process) throws IOException {
    String status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
    return 1024 * Long.parseLong(status.replaceFirst("(?s).*VmSize:\\s*(\\d+).*", "$1"));
  }

  private Map<String, Object> awaitSpan(String name, String node) {
    return testBed
        .awaitSpan(name, span -> node.equals(span.resource().get("mesh.node.id")))
        .attributes();
  }
}
