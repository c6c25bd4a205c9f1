package io.meshspan.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.SessionProtocol;
import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.internal.common.util.SelfSignedCertificate;
import com.linecorp.armeria.server.Server;
import com.sun.net.httpserver.HttpServer;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.meshspan.api.FilePermissions;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Ports;
import io.meshspan.backend.access.Access;
import io.meshspan.backend.access.AccessTokens;
import io.meshspan.backend.access.Right;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Uses servers that speak another protocol, require a token or do not respond. */
final class CheckCommandTest {
  private static Backend backend;

  @TempDir Path folder;

  @BeforeAll
  static void start() {
    backend = Backend.start(BackendConfig.onFreePorts());
  }

  @AfterAll
  static void end() {
    backend.close();
  }

  private record Said(int exitCode, String text) {}

  private static Said check(String... arguments) {
    StringWriter out = new StringWriter();
    int exitCode =
        new CommandLine(new CheckCommand()).setOut(new PrintWriter(out)).execute(arguments);
    return new Said(exitCode, out.toString());
  }

  private static void assertFails(Said said, String step, String text) {
    assertThat(said.exitCode()).as(said.text()).isEqualTo(1);
    assertThat(said.text().lines().reduce((first, last) -> last).orElseThrow())
        .matches("  FAILED  " + step + " .*")
        .contains(text);
  }

  private static int port(String protocol) {
    Ports ports = backend.ports();
    return switch (protocol) {
      case "grpc" -> ports.otlpGrpc();
      case "http" -> ports.otlpHttp();
      case "zipkin" -> ports.zipkin();
      case "jaeger" -> ports.jaegerHttp();
      default -> ports.jaegerUdp();
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "http", "zipkin", "jaeger", "jaeger-udp"})
  void sendsAndReadsWithEachProtocol(String protocol) {
    String scheme = protocol.equals("jaeger-udp") ? "udp" : "http";
    Said said =
        check(
            scheme + "://localhost:" + port(protocol),
            "--protocol",
            protocol,
            "--query",
            "http://localhost:" + backend.queryPort());
    assertThat(said.exitCode()).as(said.text()).isZero();
    assertThat(said.text()).contains("ok      query       span found at");
  }

  @Test
  void isInTemposApi() {
    Said said =
        check(
            "http://localhost:" + port("grpc"),
            "--query",
            "http://localhost:" + backend.ports().tempo() + "/");
    assertThat(said.exitCode()).as(said.text()).isZero();
  }

  @Test
  void suggestsThePortOfTheProtocol() {
    Said said = check("http://localhost:" + port("grpc"), "--protocol", "zipkin");
    assertFails(said, "protocol", "speaks OTLP over gRPC");
    assertThat(said.text()).contains("usually 9411").contains("--protocol grpc");
  }

  @ParameterizedTest
  @CsvSource({"http, grpc", "grpc, http"})
  void otlpPortsAcceptBothProtocols(String port, String spoken) {
    Said said = check("http://localhost:" + port(port), "--protocol", spoken);
    assertThat(said.exitCode()).as(said.text()).isZero();
  }

  @Test
  void aServerOfGrpcThatKnowsNoHttp1IsToldFromOneThatIsBroken() throws Exception {
    io.grpc.Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .build()
            .start();
    try {
      String address = "http://localhost:" + server.getPort();
      assertFails(check(address, "--protocol", "http"), "protocol", "speaks OTLP over gRPC");
      assertFails(check(address), "protocol", "speaks gRPC but does not accept spans");
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void aReceiverThatKnowsNoHttp2IsToldFromOneThatIsBroken() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/traces",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    try {
      String address = "http://localhost:" + server.getAddress().getPort();
      assertFails(check(address), "protocol", "speaks OTLP over HTTP");
      assertThat(check(address, "--protocol", "http").exitCode()).isZero();
      assertFails(check(address, "--protocol", "zipkin"), "protocol", "status 404");
    } finally {
      server.stop(0);
    }
  }

  @Test
  @Tag("slow")
  void stopsAtTheTimeout() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      String address = "http://localhost:" + silent.getLocalPort();
      assertFails(
          check(address, "--timeout", "1s", "--protocol", "http"),
          "protocol",
          "does not answer within 1 s");
      assertFails(check(address, "--timeout", "1s"), "protocol", "does not");
    }
  }

  @Test
  void reportsClosedConnections() throws Exception {
    try (ServerSocket rude = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      Thread thread = new Thread(() -> hangUp(rude));
      thread.setDaemon(true);
      thread.start();
      String address = "http://localhost:" + rude.getLocalPort();
      assertFails(
          check(address, "--protocol", "http"), "protocol", "does not speak OTLP over HTTP");
      assertFails(check(address), "protocol", "does not speak OTLP over gRPC");
    }
  }

  private static void hangUp(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        if (socket.getInputStream().read() >= 0) {
          socket.setSoLinger(true, 0);
        }
      } catch (IOException e) {
        return;
      }
    }
  }

  @Test
  void reportsRefusedConnections() throws Exception {
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }
    assertFails(check("http://localhost:" + port), "connection", "nothing listens on port " + port);
    assertFails(check("udp://localhost:" + port), "connection", "nothing listens on UDP port");
    String name = "x".repeat(64) + ".invalid"; // too long for DNS, so no server is asked
    assertFails(check("http://" + name + ":4317"), "name", "\"" + name + "\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "http", "zipkin"})
  void reportsMissingAndWrongTokens(String protocol) throws Exception {
    Path right = token("right", "0123456789abcdef");
    Path wrong = token("wrong", "fedcba9876543210");
    Access access =
        new Access(
            Access.loopback(),
            Optional.of(AccessTokens.read(Map.of(Right.ALL, right))),
            Optional.empty(),
            Set.of(),
            Access.Unprotected.REFUSED);
    try (Backend guarded = Backend.start(BackendConfig.onFreePorts().withAccess(access))) {
      Ports ports = guarded.ports();
      int port =
          switch (protocol) {
            case "grpc" -> ports.otlpGrpc();
            case "http" -> ports.otlpHttp();
            default -> ports.zipkin();
          };
      String[] asked = {"http://localhost:" + port, "--protocol", protocol};
      assertFails(check(asked), "token", "--token-file FILE");
      assertFails(check(with(asked, wrong)), "token", "rejects the token");
      assertThat(check(with(asked, right)).exitCode()).isZero();
    }
  }

  private static String[] with(String[] asked, Path token) {
    return new String[] {asked[0], asked[1], asked[2], "--token-file", token.toString()};
  }

  private Path token(String name, String text) throws Exception {
    Path file = Files.writeString(folder.resolve(name), text);
    return FilePermissions.set(file, "rw-------");
  }

  @Test
  @Tag("slow")
  void reportsTlsErrors() throws Exception {
    SelfSignedCertificate signed = new SelfSignedCertificate("localhost", "EC", 256);
    TlsKeyPair keys = TlsKeyPair.of(signed.key(), signed.cert());
    try (Server server = secured(keys)) {
      String secure = "https://localhost:" + server.activeLocalPort() + "/v1/traces";
      assertFails(check(secure), "tls", "--ca-cert FILE");
      assertFails(check(secure.replace("https", "http")), "tls", "use https://");
      assertFails(check("https://localhost:" + port("http")), "tls", "use http://");
      Said trusted = check(secure, "--ca-cert", pem(keys));
      assertThat(trusted.exitCode()).as(trusted.text()).isZero();
      assertThat(trusted.text()).contains("with a trusted certificate");
    }
  }

  @Test
  @Tag("slow")
  void rejectsCertificateForAnotherName() throws Exception {
    SelfSignedCertificate signed = new SelfSignedCertificate("other.example", "EC", 256);
    TlsKeyPair keys = TlsKeyPair.of(signed.key(), signed.cert());
    try (Server server = secured(keys)) {
      String address = "https://localhost:" + server.activeLocalPort();
      assertFails(check(address, "--ca-cert", pem(keys)), "tls", "not for \"localhost\"");
    }
  }

  private static Server secured(TlsKeyPair keys) {
    Server server =
        Server.builder()
            .localPort(0, SessionProtocol.HTTPS)
            .tls(keys)
            .service("/v1/traces", (context, request) -> HttpResponse.of(HttpStatus.NO_CONTENT))
            .build();
    server.start().join();
    return server;
  }

  private String pem(TlsKeyPair keys) throws Exception {
    byte[] certificate = keys.certificateChain().get(0).getEncoded();
    return Files.writeString(
            folder.resolve("ca.pem"),
            "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(certificate)
                + "\n-----END CERTIFICATE-----\n")
        .toString();
  }

  @Test
  void printsJson() throws Exception {
    Said said = check("udp://localhost:" + port("jaeger-udp"), "--json");
    JsonNode json = new JsonMapper().readTree(said.text());
    assertThat(json.path("ok").asBoolean()).isTrue();
    assertThat(json.path("protocol").asText()).isEqualTo("jaeger-udp");
    assertThat(json.path("steps").findValuesAsText("state"))
        .as("what nobody can know is not said to be so")
        .containsExactly("ok", "unknown", "unknown");
  }

  @Test
  void requiresASchemeInAddresses() {
    StringWriter err = new StringWriter();
    int exitCode =
        new CommandLine(new CheckCommand()).setErr(new PrintWriter(err)).execute("localhost:4317");
    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).contains("not an address like http://localhost:4317");
  }
}
