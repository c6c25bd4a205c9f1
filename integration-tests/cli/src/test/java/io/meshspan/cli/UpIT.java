package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.FilePermissions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class UpIT {
  private static final String TRACE = "0000000000000000000000000000abcd";

  @TempDir Path folder;

  @Test
  void servesUntilTerminated() throws Exception {
    int offset = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up = MeshspanProcess.start("up", "--port-offset", "" + offset)) {
      up.awaitOut("Press Ctrl-C to stop");

      assertThat(up.out())
          .contains("http://localhost:" + (16_686 + offset))
          .contains("http://localhost:" + (4_317 + offset))
          .contains("http://localhost:" + (4_318 + offset))
          .contains("http://localhost:" + (9_411 + offset) + "/api/v2/spans");
      HttpResponse<String> services = get(16_686 + offset, "/api/services");
      assertThat(services.statusCode()).isEqualTo(200);
      assertThat(services.body()).contains("\"data\"");
      assertThat(get(16_686 + offset, "/").body()).contains("<!doctype html>");

      up.terminate();
      assertThat(up.err()).isEmpty();
      assertThat(MeshspanProcess.canListenOn(16_686 + offset)).isTrue();
      assertThat(MeshspanProcess.canListenOn(4_317 + offset)).isTrue();
    }
  }

  @Test
  void keepsAcknowledgedSpansAfterAKill() throws Exception {
    String data = folder.resolve("spans").toString();
    int offset = MeshspanProcess.freePortOffset();
    String[] command = {"up", "--data", data, "--port-offset", "" + offset};
    try (MeshspanProcess up = MeshspanProcess.start(command)) {
      up.awaitOut("Press Ctrl-C to stop");
      assertThat(up.out()).contains("stored in " + data).contains("Recovered spans: 0");
      assertThat(sendOneSpan(4_318 + offset).statusCode()).isEqualTo(200);
      up.process().destroyForcibly(); // SIGKILL
      up.awaitEnd();
    }
    try (MeshspanProcess again = MeshspanProcess.start(command)) {
      again.awaitOut("Press Ctrl-C to stop");
      assertThat(again.out()).contains("Recovered spans: 1");
      assertThat(get(16_686 + offset, "/api/traces/" + TRACE).body())
          .contains("raft.leader_election");
    }
  }

  @Test
  void keepsSpansInTheUsersDataFolderByDefault() throws Exception {
    int offset = MeshspanProcess.freePortOffset();
    Path data = folder.resolve("meshspan").resolve("" + (16_686 + offset));
    try (MeshspanProcess up = upWithDataHome(folder, offset)) {
      assertThat(up.awaitOut("Press Ctrl-C to stop").out())
          .contains("stored in " + data + " for 14 d, up to 2 GiB");
      assertThat(sendOneSpan(4_318 + offset).statusCode()).isEqualTo(200);
      try (MeshspanProcess second = upWithDataHome(folder, offset)) {
        assertThat(second.awaitEnd()).isOne();
        assertThat(second.err()).contains("Port " + (16_686 + offset), "--port-offset");
      }
    }
    try (MeshspanProcess again = upWithDataHome(folder, offset)) {
      again.awaitOut("Press Ctrl-C to stop");
      assertThat(get(16_686 + offset, "/api/traces/" + TRACE).body())
          .contains("raft.leader_election");
    }
  }

  @Test
  void leavesNothingOnDiskIfAskedTo() throws Exception {
    int offset = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up = upWithDataHome(folder, offset, "--in-memory")) {
      assertThat(up.awaitOut("Press Ctrl-C to stop").out()).contains("kept in memory");
      assertThat(sendOneSpan(4_318 + offset).statusCode()).isEqualTo(200);
      up.terminate();
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void namesTheAlternativesToAnUnwritableDataFolder() throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "not a directory");
    try (MeshspanProcess up = upWithDataHome(file, MeshspanProcess.freePortOffset())) {
      assertThat(up.awaitEnd()).isOne();
      assertThat(up.err()).hasLineCount(1).contains(file.toString(), "--data DIR", "--in-memory");
    }
  }

  private static MeshspanProcess upWithDataHome(Path home, int offset, String... options) {
    ProcessBuilder builder =
        new ProcessBuilder(
            MeshspanProcess.command(
                MeshspanProcess.JAR, List.of(), "up", "--port-offset=" + offset));
    builder.command().addAll(List.of(options));
    builder.environment().put(MeshspanProcess.DATA_HOME, home.toString());
    return MeshspanProcess.start(builder);
  }

  @Test
  void reportsDurabilityAndKeepsSpans() throws Exception {
    String data = folder.resolve("spans").toString();
    int offset = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up =
        MeshspanProcess.start(
            "up",
            "--data",
            data,
            "--keep-for",
            "36h",
            "--keep-bytes",
            "5G",
            "--durability",
            "interval",
            "--port-offset",
            "" + offset)) {
      up.awaitOut("Press Ctrl-C to stop");
      assertThat(up.out())
          .contains("stored in " + data + " for 36 h, up to 5 GiB")
          .contains("A power failure can lose the spans of the last 200 ms");
      assertThat(sendOneSpan(4_318 + offset).statusCode()).isEqualTo(200);
      up.process().destroyForcibly(); // SIGKILL
      up.awaitEnd();
    }
    try (MeshspanProcess again =
        MeshspanProcess.start("up", "--data", data, "--port-offset", "" + offset)) {
      again.awaitOut("Press Ctrl-C to stop");
      assertThat(again.out())
          .contains("Recovered spans: 1")
          .contains("for 14 d, up to 20 GiB")
          .contains("written to disk before they are acknowledged");
    }
  }

  @Test
  void reportsWhoUsesTheDataDirectory() throws Exception {
    String data = folder.resolve("spans").toString();
    int first = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up =
        MeshspanProcess.start("up", "--data", data, "--port-offset", "" + first)) {
      up.awaitOut("Press Ctrl-C to stop");
      int second = MeshspanProcess.freePortOffset();
      CommandOutput other = CommandOutput.of("up", "--data", data, "--port-offset", "" + second);
      assertThat(other.exitCode()).isEqualTo(1);
      assertThat(other.err().lines())
          .singleElement()
          .asString()
          .contains(data)
          .contains("is in use by process " + up.process().pid());
    }
  }

  @Test
  void requiresATokenOnAllAddresses() throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef\n");
    FilePermissions.set(token, "rw-------");
    int offset = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up =
        MeshspanProcess.start(
            "up",
            "--listen",
            "0.0.0.0",
            "--token-file",
            token.toString(),
            "--port-offset",
            "" + offset)) {
      up.awaitOut("Press Ctrl-C to stop");
      assertThat(up.out())
          .contains("http://localhost:" + (16_686 + offset))
          .contains("Jaeger UDP  off, since UDP supports neither tokens nor TLS")
          .contains("all addresses of this machine")
          .contains("OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer%20YOUR-TOKEN")
          .doesNotContain("0123456789abcdef");
      assertThat(get(16_686 + offset, "/api/services").statusCode()).isEqualTo(401);
      assertThat(get(3_200 + offset, "/api/echo").statusCode()).isEqualTo(401);
      assertThat(sendOneSpan(4_318 + offset).statusCode()).isEqualTo(401);
      HttpRequest withToken =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + (16_686 + offset) + "/api/services"))
              .header("authorization", "Bearer 0123456789abcdef")
              .build();
      assertThat(
              HttpClient.newHttpClient()
                  .send(withToken, HttpResponse.BodyHandlers.ofString())
                  .statusCode())
          .isEqualTo(200);
      assertThat(up.err()).isEmpty();
    }
  }

  @Test
  void requiresAndReportsInsecureMode() throws Exception {
    int offset = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up =
        MeshspanProcess.start(
            "up", "--listen", "0.0.0.0", "--insecure", "--port-offset", "" + offset)) {
      up.awaitOut("Press Ctrl-C to stop");
      assertThat(up.out()).contains("anyone who can connect can read and send spans");
      assertThat(get(16_686 + offset, "/api/services").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void runsTwice() throws Exception {
    int first = MeshspanProcess.freePortOffset();
    try (MeshspanProcess one = MeshspanProcess.start("up", "--port-offset", "" + first)) {
      one.awaitOut("Press Ctrl-C to stop");
      int second = MeshspanProcess.freePortOffset();
      try (MeshspanProcess other = MeshspanProcess.start("up", "--port-offset", "" + second)) {
        other.awaitOut("Press Ctrl-C to stop");
        assertThat(get(16_686 + first, "/api/services").statusCode()).isEqualTo(200);
        assertThat(get(16_686 + second, "/api/services").statusCode()).isEqualTo(200);
      }
    }
  }

  @Test
  void printsVersionAndHelp() throws Exception {
    try (MeshspanProcess version = MeshspanProcess.start("--version")) {
      assertThat(version.awaitEnd()).isZero();
      assertThat(version.out()).matches("(?s).*\\d+\\.\\d+\\.\\d+.*");
    }
    for (String command : new String[] {"up", "demo", "load", "export", "import"}) {
      CommandOutput help = CommandOutput.of(command, "--help");
      assertThat(help.exitCode()).isZero();
      assertThat(help.out()).contains("Examples:").contains("meshspan " + command);
    }
  }

  private static HttpResponse<String> sendOneSpan(int port) throws Exception {
    String span =
        """
        {"resourceSpans":[{"resource":{"attributes":[
          {"key":"service.name","value":{"stringValue":"node-1"}}]},
        "scopeSpans":[{"spans":[{"traceId":"%s","spanId":"00000000000000a1",
          "name":"raft.leader_election","startTimeUnixNano":"1700000000000000000",
          "endTimeUnixNano":"1700000001000000000"}]}]}]}
        """
            .formatted(TRACE);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/traces"))
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(span))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private static HttpResponse<String> get(int port, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }
}
