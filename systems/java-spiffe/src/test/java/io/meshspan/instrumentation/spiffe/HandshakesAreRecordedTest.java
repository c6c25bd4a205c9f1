package io.meshspan.instrumentation.spiffe;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.attributes.SharedAttributes;
import io.meshspan.api.spiffe.HandshakeOutcome;
import io.meshspan.api.spiffe.SpiffeAttributes;
import io.meshspan.testing.MeshspanExtension;
import io.meshspan.testing.SpiffeAssert;
import io.opentelemetry.api.trace.SpanKind;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.X509Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests TLS handshakes over sockets with all kinds of certificates, on both sides. */
class HandshakesAreRecordedTest {
  private static final String ONE = "spiffe://mesh.test/node/one";
  private static final String TWO = "spiffe://mesh.test/node/two";
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();
  private final Authority authority = new Authority("mesh.test");
  private final Workload client = new Workload(good(ONE));
  private final Workload server = new Workload(good(TWO));

  private X509Context good(String id) {
    return authority.context(authority.svid(id, MINUTE));
  }

  @Test
  void anAcceptedHandshakeIsRecordedEquallyOnBothSides() throws Exception {
    SSLSession session = handshake(TWO, ONE).get();
    for (SpanKind side : List.of(SpanKind.CLIENT, SpanKind.SERVER)) {
      handshakeOf(side)
          .hasClientId(ONE)
          .hasServerId(TWO)
          .hasOutcome(HandshakeOutcome.ACCEPTED)
          .hasTlsProtocolVersion(session.getProtocol().substring("TLSv".length()))
          .hasTlsCipher(session.getCipherSuite())
          .hasSessionResumed(false)
          .hasNotFailed();
    }
    assertSpansTellNoKeyOf(client, server);
  }

  @Test
  void aClientOfAnotherAuthorityIsUntrusted() throws Exception {
    Authority other = new Authority("mesh.test");
    client.rotate(X509Context.of(List.of(other.svid(ONE, MINUTE)), authority.bundles()));
    assertThat(handshake(TWO, ONE)).isCompletedExceptionally();
    assertRefusedByServer(HandshakeOutcome.UNTRUSTED);
    assertRefusedWithoutReason(SpanKind.CLIENT);
  }

  @Test
  void aClientOfAnotherTrustDomainIsUntrusted() throws Exception {
    String stranger = "spiffe://evil.test/node/one";
    Authority other = new Authority("evil.test");
    client.rotate(X509Context.of(List.of(other.svid(stranger, MINUTE)), authority.bundles()));
    assertThat(handshake(TWO, ONE, stranger)).isCompletedExceptionally();
    handshakeOf(SpanKind.SERVER).hasClientId(stranger);
    assertRefusedByServer(HandshakeOutcome.UNTRUSTED);
  }

  @Test
  void anExpiredClientIsExpiredOnBothSides() throws Exception {
    client.rotate(authority.context(authority.svid(ONE, past(60), past(1))));
    assertThat(handshake(TWO, ONE)).isCompletedExceptionally();
    assertRefusedByServer(HandshakeOutcome.EXPIRED);
    handshakeOf(SpanKind.SERVER).hasRefusedId(ONE);
    handshakeOf(SpanKind.CLIENT).hasRefusedId(ONE);
    assertRefused(SpanKind.CLIENT, HandshakeOutcome.EXPIRED);
  }

  @Test
  void aClientWithAFutureCertificateIsNotYetValidOnBothSides() throws Exception {
    client.rotate(authority.context(authority.svid(ONE, past(-30), past(-60))));
    assertThat(handshake(TWO, ONE)).isCompletedExceptionally();
    assertRefusedByServer(HandshakeOutcome.NOT_YET_VALID);
    assertRefused(SpanKind.CLIENT, HandshakeOutcome.NOT_YET_VALID);
  }

  @Test
  void aClientWhoseIdIsNotAllowedIsUnauthorized() throws Exception {
    assertThat(handshake(TWO, "spiffe://mesh.test/node/three")).isCompletedExceptionally();
    handshakeOf(SpanKind.SERVER).hasClientId(ONE);
    assertRefusedByServer(HandshakeOutcome.UNAUTHORIZED);
    assertRefusedWithoutReason(SpanKind.CLIENT);
  }

  @Test
  void anUnexpectedServerIsUnauthorized() throws Exception {
    server.rotate(good("spiffe://mesh.test/node/three"));
    assertThat(handshake(TWO, ONE)).isCompletedExceptionally();
    assertRefused(SpanKind.CLIENT, HandshakeOutcome.UNAUTHORIZED);
    handshakeOf(SpanKind.CLIENT).hasServerId("spiffe://mesh.test/node/three");
    assertRefusedWithoutReason(SpanKind.SERVER);
    handshakeOf(SpanKind.SERVER).hasClientId("unknown"); // without a client certificate
  }

  @Test
  void anExpiredServerIsExpiredOnBothSides() throws Exception {
    server.rotate(authority.context(authority.svid(TWO, past(60), past(1))));
    assertThat(handshake(TWO, ONE)).isCompletedExceptionally();
    assertRefused(SpanKind.CLIENT, HandshakeOutcome.EXPIRED);
    assertRefused(SpanKind.SERVER, HandshakeOutcome.EXPIRED);
    handshakeOf(SpanKind.SERVER).hasRefusedId(TWO);
    handshakeOf(SpanKind.CLIENT).hasRefusedId(TWO);
  }

  @Test
  void aRotatedCertificateIsRecordedInTheNextHandshake() throws Exception {
    X509Svid before = server.getX509Svid();
    assertThat(peerSerial(handshake(TWO, ONE).get())).isEqualTo(serial(before));
    server.rotate(good(TWO));
    assertThat(peerSerial(handshake(TWO, ONE).get()))
        .isEqualTo(serial(server.getX509Svid()))
        .isNotEqualTo(serial(before));
    client.rotate(authority.context(authority.svid(ONE, past(60), past(1))));
    assertThat(handshake(TWO, ONE))
        .as("no earlier session lets an expired client in")
        .isCompletedExceptionally();
  }

  @Test
  void aConnectionWithoutTlsFailsWithoutAnOutcome() throws Exception {
    try (ServerSocket listening = listen()) {
      CompletableFuture<Void> taken = CompletableFuture.runAsync(() -> accept(listening, ONE));
      try (Socket tcp = new Socket(listening.getInetAddress(), listening.getLocalPort())) {
        tcp.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(taken).failsWithin(10, TimeUnit.SECONDS);
      }
    }
    assertRefusedWithoutReason(SpanKind.SERVER);
  }

  /** The client's session after it has received one byte from the server. */
  private CompletableFuture<SSLSession> handshake(String expectedServer, String... allowed)
      throws Exception {
    try (ServerSocket listening = listen()) {
      CompletableFuture<Void> taken = CompletableFuture.runAsync(() -> accept(listening, allowed));
      CompletableFuture<SSLSession> result = new CompletableFuture<>();
      try (Socket tcp = new Socket(listening.getInetAddress(), listening.getLocalPort())) {
        tcp.setSoTimeout(10_000);
        result.complete(
            tls(client)
                .connect(
                    tcp,
                    SpiffeId.parse(expectedServer),
                    socket -> {
                      if (socket.getInputStream().read() != 'H') {
                        throw new IOException("the server has gone");
                      }
                      return socket.getSession();
                    }));
      } catch (IOException e) {
        result.completeExceptionally(e);
      }
      taken.exceptionally(failure -> null).get(10, TimeUnit.SECONDS);
      return result;
    }
  }

  private void accept(ServerSocket listening, String... allowed) {
    try (Socket tcp = listening.accept()) {
      tcp.setSoTimeout(10_000);
      AuthenticatedSocket taken =
          tls(server).accept(tcp, Set.copyOf(Arrays.stream(allowed).map(SpiffeId::parse).toList()));
      assertThat(taken.peer()).hasToString(ONE);
      taken.socket().getOutputStream().write('H');
      taken.socket().getInputStream().read(); // waits until the client has read it and disconnected
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private MutualTls tls(Workload workload) {
    return SpiffeTracing.of(spans.meshspan(), "node").mutualTls(workload);
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private void assertRefusedByServer(HandshakeOutcome outcome) {
    assertRefused(SpanKind.SERVER, outcome);
    handshakeOf(SpanKind.SERVER)
        .hasTlsProtocolVersion("1.3")
        .matches(
            "a cipher of TLS 1.3",
            span -> span.getAttributes().get(SharedAttributes.TLS_CIPHER).startsWith("TLS_"));
  }

  private void assertRefused(SpanKind side, HandshakeOutcome outcome) {
    handshakeOf(side).hasFailed().hasOutcome(outcome);
  }

  /** This side does not know the reason. */
  private void assertRefusedWithoutReason(SpanKind side) {
    handshakeOf(side).hasFailed().lacksAttribute(SpiffeAttributes.SPIFFE_HANDSHAKE_OUTCOME);
  }

  /** One span on each side. */
  private SpiffeAssert.MtlsHandshakeAssert handshakeOf(SpanKind side) {
    return assertThat(spans).spiffe().mtlsHandshake().hasKind(side).times(1);
  }

  private void assertSpansTellNoKeyOf(Workload... workloads) {
    String said = spans.spans().toString();
    for (Workload workload : workloads) {
      ECPrivateKey key = (ECPrivateKey) workload.getX509Svid().getPrivateKey();
      assertThat(said)
          .doesNotContainIgnoringCase(key.getS().toString(16))
          .doesNotContain(key.getS().toString())
          .doesNotContain(Base64.getEncoder().encodeToString(key.getEncoded()));
      assertThat(said)
          .as("it is of them that they tell")
          .contains(workload.getX509Svid().getSpiffeId().toString());
    }
  }

  private static String peerSerial(SSLSession session) throws Exception {
    return ((X509Certificate) session.getPeerCertificates()[0]).getSerialNumber().toString(16);
  }

  private static String serial(X509Svid svid) {
    return svid.getLeaf().getSerialNumber().toString(16);
  }

  private static Instant past(int seconds) {
    return Instant.now().minusSeconds(seconds);
  }
}
