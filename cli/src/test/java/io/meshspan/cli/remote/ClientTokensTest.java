package io.meshspan.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.FilePermissions;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AccessTokens;
import io.meshspan.backend.access.Right;
import io.meshspan.cli.CommandOutput;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Commands against a backend that has only sending and reading tokens. */
final class ClientTokensTest {
  private static final String SENDING = "sending-0123456789";
  private static final String READING = "reading-0123456789";

  @TempDir static Path folder;
  private static Path sending;
  private static Path reading;
  private static Backend backend;
  private static String page;
  private static String otlp;

  @Command
  static final class Client {
    @Mixin RemoteOptions options;
  }

  @BeforeAll
  static void start() throws IOException {
    sending = file("send", SENDING);
    reading = file("read", READING);
    AccessTokens tokens = AccessTokens.read(Map.of(Right.SEND, sending, Right.READ, reading));
    Access access =
        new Access(
            Access.loopback(),
            Optional.of(tokens),
            Optional.empty(),
            Set.of(),
            Access.Unprotected.REFUSED);
    backend = Backend.start(BackendConfig.onFreePorts().withAccess(access));
    page = access.url(backend.queryPort());
    otlp = access.url(backend.otlpHttpPort());
  }

  @AfterAll
  static void end() {
    backend.close();
  }

  private static Path file(String name, String text) throws IOException {
    return FilePermissions.set(Files.writeString(folder.resolve(name), text), "rw-------");
  }

  @Test
  void theFirstOfSeveralTokensIsUsed() throws IOException {
    Path both = file("both", "\ufeff# new\r\n\r\n" + READING + " \r\n" + SENDING + "\r\n");
    CommandOutput output = CommandOutput.of("findings", "--endpoint", page, "--token-file=" + both);
    assertThat(output.exitCode()).as(output.err()).isZero();
  }

  @Test
  void aDeniedCommandSaysWhichTokenItNeeds() {
    CommandOutput output =
        CommandOutput.of("forget", "node-1", "--endpoint", page, "--token-file=" + reading);
    assertThat(output.exitCode()).isNotZero();
    assertThat(output.err())
        .contains(
            page + " denies the request", "allows only reading", "the backend's --token-file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "http"})
  void checkExplainsThatAReadingTokenCannotSend(String protocol) {
    assertThat(
            CommandOutput.of("check", otlp, "--protocol", protocol, "--token-file=" + reading)
                .out())
        .containsPattern("FAILED +token .*allows only reading.*--send-token-file");
  }

  @Test
  void checkExplainsThatASendingTokenCannotReadItsSpan() {
    assertThat(CommandOutput.of("check", otlp, "--query", page, "--token-file=" + sending).out())
        .containsPattern("ok +span")
        .containsPattern("FAILED +query .*both send and read");
  }

  @Test
  void aRunningCommandNoticesANewTokenAndKeepsItWhileTheFileIsEmpty() throws IOException {
    Path file = file("changing", SENDING);
    RemoteOptions options =
        CommandLine.populateCommand(new Client(), "--token-file=" + file).options;
    RemoteBackend client = options.connect(URI.create(page));
    assertThatThrownBy(() -> client.get("/api/services")).hasMessageContaining("--read-token-file");

    Files.writeString(file, READING);
    assertThat(client.get("/api/services").statusCode()).isEqualTo(200);
    Files.writeString(file, "");
    assertThat(client.get("/api/services").statusCode()).isEqualTo(200);
  }
}
