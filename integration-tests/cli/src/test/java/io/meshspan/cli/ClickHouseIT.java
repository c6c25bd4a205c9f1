package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.server.Server;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.store.clickhouse.ClickHouseProcess;
import io.meshspan.store.clickhouse.TestClickHouse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual's way from a data directory to ClickHouse, with a user who has only the rights that it
 * lists.
 */
@Tag("clickhouse")
final class ClickHouseIT {
  private static final Path JAR = MeshspanProcess.JAR;

  @TempDir Path folder;

  private String[] up(TestClickHouse shards, String password, int offset) throws IOException {
    Path file = Files.createTempFile(folder, "password", "");
    Files.writeString(file, password + "\n");
    return new String[] {
      "up",
      "--store=clickhouse=" + shards.urls().get(0) + "," + shards.urls().get(1),
      "--store-database=limited_" + offset,
      "--store-user=" + ClickHouseProcess.USER,
      "--store-password-file=" + file,
      "--keep-for=36h",
      "--port-offset=" + offset
    };
  }

  private List<String> exported(String page) throws IOException {
    Path file = folder.resolve("traces.jsonl");
    CommandOutput output = CommandOutput.of("export", "--all", "--endpoint", page, file.toString());
    assertThat(output.exitCode()).as(output.text()).isZero();
    return Files.readAllLines(file);
  }

  @Test
  void aWrongPasswordIsOneLineWithoutIt() throws IOException {
    CommandOutput output =
        CommandOutput.of(
            up(TestClickHouse.shared(), "not-this-one", MeshspanProcess.freePortOffset()));

    assertThat(output.exitCode()).isOne();
    assertThat(output.text())
        .contains("rejects the user meshspan")
        .doesNotContain("not-this-one", "\tat ");
  }

  @Test
  @Tag("soak")
  void aServerBehindTlsNeedsItsCertificate() throws Exception {
    TlsKeyPair keys = TlsKeyPair.ofSelfSigned("localhost");
    Path certificate =
        Files.writeString(
            folder.resolve("ca.pem"),
            "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                .formatted(
                    Base64.getMimeEncoder()
                        .encodeToString(keys.certificateChain().get(0).getEncoded())));
    try (Server proxy = tlsProxy(keys, TestClickHouse.shared().urls().get(0))) {
      int offset = MeshspanProcess.freePortOffset();
      String store = "--store=clickhouse=https://localhost:" + proxy.activeLocalPort();
      String database = "--store-database=secure_" + offset;

      CommandOutput untrusted = CommandOutput.of("up", store, database, "--port-offset=" + offset);
      assertThat(untrusted.exitCode()).isOne();
      assertThat(untrusted.text()).contains("certificate that is not trusted");

      try (MeshspanProcess up =
          MeshspanProcess.start(
              "up", store, database, "--port-offset=" + offset, "--store-ca-cert=" + certificate)) {
        up.awaitOut("Ctrl-C");
        CommandOutput check =
            CommandOutput.of(
                "check",
                "http://localhost:" + (4317 + offset),
                "--query",
                "http://localhost:" + (16686 + offset));
        assertThat(check.exitCode()).as(check.text()).isZero();
      }
    }
  }

  private static Server tlsProxy(TlsKeyPair keys, URI shard) {
    WebClient client = WebClient.of("h1c://" + shard.getAuthority());
    Server proxy =
        Server.builder()
            .localPort(0, SessionProtocol.HTTPS)
            .tls(keys)
            .serviceUnder(
                "/",
                (context, request) ->
                    HttpResponse.of(
                        request
                            .aggregate()
                            .thenApply(
                                whole ->
                                    client.execute(
                                        whole.headers().toBuilder()
                                            .removeAndThen(HttpHeaderNames.SCHEME)
                                            .removeAndThen(HttpHeaderNames.AUTHORITY)
                                            .build(),
                                        whole.content()))))
            .build();
    proxy.start().join();
    return proxy;
  }

  @Test
  void aPipeMovesAllSpansOfADirectory() throws Exception {
    TestClickHouse shards = TestClickHouse.shared();
    int offset = MeshspanProcess.freePortOffset();
    try (MeshspanProcess up =
            MeshspanProcess.start(up(shards, ClickHouseProcess.PASSWORD, offset));
        Backend old = Backend.start(BackendConfig.onFreePorts().withData(folder.resolve("data")))) {
      CommandOutput load =
          CommandOutput.of(
              "load",
              "--endpoint",
              "http://localhost:" + old.otlpGrpcPort(),
              "--rate",
              "5000",
              "--for",
              "1s");
      assertThat(load.exitCode()).as(load.text()).isZero();
      assertThat(up.awaitOut("Ctrl-C").out())
          .contains(
              "Spans are stored for 36 h in ClickHouse, database limited_"
                  + offset
                  + ", at "
                  + shards.urls().get(0))
          .doesNotContain(ClickHouseProcess.PASSWORD);

      String oldPage = "http://localhost:" + old.queryPort();
      List<Process> pipe =
          ProcessBuilder.startPipeline(
              List.of(
                  command("export", "--all", "--endpoint", oldPage, "-"),
                  command("import", "--endpoint", "http://localhost:" + (4318 + offset), "-")));
      for (Process each : pipe) {
        assertThat(each.waitFor(MeshspanProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(each.exitValue()).as(Files.readString(folder.resolve("errors"))).isZero();
      }

      List<String> expected = exported(oldPage);
      assertThat(expected).isNotEmpty();
      assertThat(new HashSet<>(exported("http://localhost:" + (16686 + offset))))
          .isEqualTo(new HashSet<>(expected));
    }
  }

  private ProcessBuilder command(String... arguments) {
    return new ProcessBuilder(MeshspanProcess.command(JAR, List.of(), arguments))
        .redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("errors").toFile()));
  }
}
