package io.meshspan.deploy;

import static io.meshspan.deploy.Manifests.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.api.FilePermissions;
import io.meshspan.cli.MeshspanProcess;
import io.meshspan.cli.common.BundledJar;
import io.meshspan.demo.launcher.DemoApi;
import io.meshspan.deploy.Manifests.Start;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the containers of {@code deploy/kubernetes} as processes, with their arguments and probes
 * but other folders and ports.
 */
@Tag("process")
final class KubernetesIT {
  private static final Map<String, String> POD =
      Map.of("metadata.name", "node-1", "metadata.namespace", "tracing", "spec.nodeName", "worker");

  private final HttpClient http = HttpClient.newHttpClient();
  private final int offset = MeshspanProcess.freePortOffset();
  private final Deque<MeshspanProcess> running = new ArrayDeque<>();
  @TempDir Path folder;

  @AfterEach
  void endAll() {
    running.forEach(MeshspanProcess::close);
  }

  @Test
  void backendIsReadyAndRequiresATokenThatCanRead() throws Exception {
    startBackend();
    JsonNode container = Manifests.container("meshspan");
    for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      JsonNode asked = container.path(probe).path("httpGet");
      assertThat(portOf(container, asked.path("port").asText())).isEqualTo(8_888);
      assertThat(statusOf(8_888, asked.path("path").asText())).as(probe).isEqualTo(200);
    }
    for (String name : List.of("meshspan", "meshspan.tracing", "meshspan.tracing.svc")) {
      assertThat(answerTo(name, "read-token")).as(name).contains("200");
    }
    assertThat(answerTo("meshspan", "token")).contains("200");
    assertThat(answerTo("meshspan", "send-token")).contains("403");
    assertThat(answerTo("meshspan", "unknown")).contains("401");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "Elsewhere loopback is 127.0.0.1 alone.")
  @Tag("soak")
  void joinedNodesReportTheirPod() throws Exception {
    startBackend();
    JsonNode identity = Manifests.pod("mesh").path("initContainers").path(0);
    startMesh("identity", "--nodes", "5", "--data", folder + "/etc/mesh-root").awaitOut("READY");
    Files.createDirectories(folder.resolve("run/mesh"));
    startMesh(moved(Manifests.start(identity, POD)).toArray(String[]::new)).awaitOut("READY");
    List<String> probe = texts(identity.at("/startupProbe/exec/command"));
    assertThat(probe).startsWith("test", "-S").hasSize(3);
    assertThat(folder.resolve(probe.get(2).substring(1))).exists();

    JsonNode container = Manifests.container("mesh");
    Start start = Manifests.start(container, POD);
    ProcessBuilder builder = mesh(moved(start));
    Files.writeString(folder.resolve("hosts"), "127.0.0.11 node-1.mesh\n");
    builder.command().add(1, "-Djdk.net.hosts.file=" + folder.resolve("hosts"));
    builder.environment().putAll(start.environment());
    String backend = start.environment().get("OTEL_EXPORTER_OTLP_ENDPOINT");
    assertThat(backend).isEqualTo("http://meshspan:4318");
    builder.environment().put("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:" + at(4_318));
    assertThat(start.environment()).containsEntry("MESHSPAN_TOKEN_FILE", "/mnt/meshspan/token");
    builder.environment().put("MESHSPAN_TOKEN_FILE", folder + "/etc/meshspan/send-token");
    builder.environment().put("OTEL_EXPORTER_PROMETHEUS_PORT", String.valueOf(at(9_464)));
    start(builder).awaitOut("READY");

    JsonNode ready = container.at("/readinessProbe/httpGet");
    assertThat(portOf(container, ready.path("port").asText())).isEqualTo(9_464);
    assertThat(statusOf(9_464, ready.path("path").asText())).isEqualTo(200);
    await().atMost(MeshspanProcess.PATIENCE).until(() -> tracesOfNode().path("data").size() > 0);
    JsonNode process = tracesOfNode().at("/data/0/processes").elements().next();
    assertThat(DemoApi.tag(process, "k8s.pod.name")).isEqualTo("node-1");
    assertThat(DemoApi.tag(process, "k8s.namespace.name")).isEqualTo("tracing");
    assertThat(DemoApi.tag(process, "k8s.node.name")).isEqualTo("worker");
    assertThat(DemoApi.tag(process, "service.instance.id")).isEqualTo("tracing.node-1.node");
  }

  private JsonNode tracesOfNode() throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + at(16_686) + "/api/traces?service=node-1");
    HttpRequest request =
        HttpRequest.newBuilder(uri).header("Authorization", bearer("read-token")).build();
    return new ObjectMapper()
        .readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  private static String bearer(String file) {
    return "Bearer content-of-" + file;
  }

  private void startBackend() throws IOException {
    Path secrets = Files.createDirectories(folder.resolve("etc/meshspan"));
    for (JsonNode secret : Manifests.pod("meshspan").findValues("secret")) {
      String name = secret.at("/items/0/path").asText("token");
      Path file = Files.writeString(secrets.resolve(name), "content-of-" + name);
      FilePermissions.set(file, "rw-r-----");
    }
    List<String> arguments = moved(Manifests.start(Manifests.container("meshspan"), POD));
    MeshspanProcess up = MeshspanProcess.start(arguments.toArray(String[]::new));
    running.push(up);
    up.awaitOut("Press Ctrl-C to stop");
  }

  /** With folders below the test's folder, and other ports. */
  private List<String> moved(Start start) {
    List<String> arguments = new ArrayList<>();
    for (String argument : start.arguments()) {
      arguments.add(
          argument
              .replace("0.0.0.0", "127.0.0.1")
              .replaceFirst("^(--[a-z-]+=|unix:|)/", "$1" + folder + "/"));
    }
    arguments.addAll(List.of("--port-offset", String.valueOf(offset)));
    return arguments;
  }

  private MeshspanProcess startMesh(String... arguments) {
    return start(mesh(List.of(arguments)));
  }

  private static ProcessBuilder mesh(List<String> arguments) {
    return new ProcessBuilder(
        MeshspanProcess.command(
            BundledJar.MESH.find(), List.of(), arguments.toArray(String[]::new)));
  }

  private MeshspanProcess start(ProcessBuilder builder) {
    MeshspanProcess process = MeshspanProcess.start(builder);
    running.push(process);
    return process;
  }

  private int at(int port) {
    return port + offset;
  }

  private static int portOf(JsonNode container, String name) {
    for (JsonNode port : container.path("ports")) {
      if (port.path("name").asText().equals(name)) {
        return port.path("containerPort").asInt();
      }
    }
    throw new AssertionError("no port is called " + name);
  }

  private int statusOf(int port, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + at(port) + path);
    return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  /** The status line of the response to a request with this host name and this file's token. */
  private String answerTo(String name, String tokenFile) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), at(16_686))) {
      socket
          .getOutputStream()
          .write(
              "GET /api/services HTTP/1.0\r\nHost: %s:16686\r\nAuthorization: %s\r\n\r\n"
                  .formatted(name, bearer(tokenFile))
                  .getBytes(StandardCharsets.US_ASCII));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
          .readLine();
    }
  }
}
