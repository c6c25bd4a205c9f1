package io.meshspan.mesh.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.meshspan.api.FreePorts;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.instrumentation.spiffe.SvidContext;
import io.meshspan.mesh.identity.service.IdentityOptions;
import io.meshspan.mesh.identity.service.IdentityService;
import io.meshspan.mesh.topology.NodeId;
import io.meshspan.sdk.FlushResult;
import io.meshspan.sdk.MeshspanSdk;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.spiffe.provider.SpiffeSslContextFactory;
import io.spiffe.provider.SpiffeSslContextFactory.SslContextOptions;
import io.spiffe.workloadapi.DefaultX509Source;
import io.spiffe.workloadapi.DefaultX509Source.X509SourceOptions;
import io.spiffe.workloadapi.X509Source;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node exports spans with SVIDs that are valid for four seconds, to a backend behind a server
 * that accepts only node 1.
 */
@Tag("cluster")
class ExportWithSvidsTest {
  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);

  private final Set<BigInteger> shown = ConcurrentHashMap.newKeySet();
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  @TempDir Path data;
  private IdentityService identities;
  private X509Source ofOne;
  private X509Source ofTwo;
  private HttpsServer server;

  @BeforeEach
  void start() throws Exception {
    GlobalOpenTelemetry.resetForTest();
    identities =
        IdentityService.start(
            new IdentityOptions(
                3,
                Optional.empty(),
                data,
                FreePorts.offsetFor(17_401, 17_402, 17_403),
                Duration.ofSeconds(4),
                IdentityOptions.Sockets.UNIX));
    ofOne = source(ONE);
    ofTwo = source(TWO);
    SSLContext ofServer =
        SpiffeSslContextFactory.getSslContext(
            SslContextOptions.builder()
                .sslProtocol("TLSv1.3")
                .x509Source(ofTwo)
                .acceptedSpiffeIdsSupplier(() -> Set.of(SpiffeIds.of(ONE)))
                .build());
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(ofServer) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters demanding = ofServer.getDefaultSSLParameters();
            demanding.setNeedClientAuth(true);
            connection.setSSLParameters(demanding);
          }
        });
    server.createContext("/", this::passOn);
    server.start();
  }

  private X509Source source(NodeId node) throws Exception {
    return DefaultX509Source.newSource(
        X509SourceOptions.builder()
            .spiffeSocketPath(identities.endpoints().get(node))
            .initTimeout(Duration.ofSeconds(30))
            .build());
  }

  /** Records the sender and forwards the spans to the backend. */
  private void passOn(HttpExchange exchange) throws IOException {
    var peer = ((HttpsExchange) exchange).getSSLSession().getPeerCertificates();
    shown.add(((X509Certificate) peer[0]).getSerialNumber());
    URI to = URI.create("http://127.0.0.1:" + backend.otlpHttpPort() + exchange.getRequestURI());
    HttpRequest request =
        HttpRequest.newBuilder(to)
            .header("Content-Type", exchange.getRequestHeaders().getFirst("Content-Type"))
            .POST(HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
            .build();
    try {
      HttpResponse<byte[]> answer =
          HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofByteArray());
      exchange.sendResponseHeaders(
          answer.statusCode(), answer.body().length == 0 ? -1 : answer.body().length);
      exchange.getResponseBody().write(answer.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      exchange.close();
    }
  }

  @AfterEach
  void end() throws IOException {
    GlobalOpenTelemetry.resetForTest();
    server.stop(0);
    ofOne.close();
    ofTwo.close();
    identities.close();
    backend.close();
  }

  private MeshspanSdk sdk(NodeId whomToExpect) {
    return MeshspanSdk.builder()
        .endpoint("https://127.0.0.1:" + server.getAddress().getPort())
        .tls(SvidContext.toward(ofOne, SpiffeIds.of(whomToExpect)))
        .shutdownLimit(Duration.ofSeconds(1))
        .atExit(MeshspanSdk.AtExit.NOTHING)
        .start();
  }

  @Test
  void spansArriveWithEachRenewedSvid() {
    int sent = 0;
    long giveUp = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    try (MeshspanSdk sdk = sdk(TWO)) {
      while (shown.size() < 4 && System.nanoTime() < giveUp) {
        sdk.meshspan().raft().leaderElection(++sent, "node-1").run(span -> {});
        assertThat(sdk.flush(Duration.ofSeconds(60))).isEqualTo(new FlushResult.Complete());
      }
    }
    assertThat(shown).hasSizeGreaterThanOrEqualTo(4);
    assertThat(backend.spansReceived()).isEqualTo(sent);
  }

  @Test
  void anUntrustedBackendReceivesNoSpansAndTheyAreKept() {
    try (MeshspanSdk sdk = sdk(new NodeId(3))) {
      sdk.meshspan().raft().leaderElection(1, "node-1").run(span -> {});
      assertThat(sdk.flush(Duration.ofSeconds(60))).isInstanceOf(FlushResult.Waiting.class);
    }
    assertThat(shown).isEmpty();
    assertThat(backend.spansReceived()).isZero();
  }
}
