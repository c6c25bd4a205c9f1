package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.spiffe.HandshakeOutcome;
import io.meshspan.api.spiffe.MtlsHandshakeSpan;
import io.meshspan.api.spiffe.SpiffeSpans;
import io.opentelemetry.api.trace.SpanKind;
import io.spiffe.provider.SpiffeKeyManager;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.X509Source;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * One TLS handshake and its span. Uses a TLS context of its own, so that no session is resumed and
 * the certificate matches its key even if the SVID is rotated concurrently.
 */
final class Handshake {
  private static final String TLS = "TLSv";
  private static final String VERSION = "1.3";

  /** The peer's id in the span if the handshake ended before the peer sent a certificate. */
  private static final String UNKNOWN = "unknown";

  private static final Duration ALERT_TIMEOUT = Duration.ofMillis(300);

  private final Instant startedAt = Instant.now();
  private final SpanKind side;
  private final X509Svid localSvid;
  private final Optional<SpiffeId> expected;
  private final RecordingTrustManager trustManager;
  private Optional<SSLSession> established = Optional.empty();

  private Handshake(
      SpanKind side, X509Source source, Optional<SpiffeId> expected, Set<SpiffeId> allowed) {
    this.side = side;
    this.localSvid = source.getX509Svid();
    this.expected = expected;
    this.trustManager = new RecordingTrustManager(source, allowed);
  }

  static Handshake asClient(X509Source source, SpiffeId server) {
    return new Handshake(SpanKind.CLIENT, source, Optional.of(server), Set.of(server));
  }

  static Handshake asServer(X509Source source, Set<SpiffeId> clients) {
    return new Handshake(SpanKind.SERVER, source, Optional.empty(), clients);
  }

  /** Performs the handshake. Afterwards, this side has accepted the peer's certificate. */
  SSLSocket perform(Socket tcp) throws IOException {
    SSLSocket socket = wrapInTls(tcp);
    socket.setUseClientMode(side == SpanKind.CLIENT);
    socket.setNeedClientAuth(side == SpanKind.SERVER);
    try {
      socket.startHandshake();
    } catch (IOException e) {
      if (peerRejection().isPresent()) {
        drain(tcp);
      }
      throw e;
    }
    established = Optional.of(socket.getSession());
    return socket;
  }

  private Optional<HandshakeOutcome> peerRejection() {
    return trustManager.outcome().filter(found -> found != HandshakeOutcome.ACCEPTED);
  }

  /**
   * Reads a rejected peer's remaining data, and leaves the socket's options as they were. If the
   * caller closed the connection with unread data, TCP would reset it, and the peer might not
   * receive the alert.
   */
  private static void drain(Socket tcp) {
    try {
      int timeout = tcp.getSoTimeout();
      try {
        readUntilEnd(tcp);
      } finally {
        tcp.setSoTimeout(timeout);
      }
    } catch (IOException e) {
      // The peer has reset the connection, or keeps it open.
    }
  }

  private static void readUntilEnd(Socket tcp) throws IOException {
    long end = System.nanoTime() + ALERT_TIMEOUT.toNanos();
    byte[] buffer = new byte[4096];
    long millisLeft = ALERT_TIMEOUT.toMillis();
    while (millisLeft > 0) {
      tcp.setSoTimeout((int) millisLeft);
      if (tcp.getInputStream().read(buffer) < 0) {
        return;
      }
      millisLeft = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }
  }

  private SSLSocket wrapInTls(Socket tcp) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance(TLS + VERSION);
      context.init(
          new KeyManager[] {new SpiffeKeyManager(() -> localSvid)},
          new TrustManager[] {trustManager},
          null);
      SSLSocket socket =
          (SSLSocket)
              context
                  .getSocketFactory()
                  .createSocket(tcp, tcp.getInetAddress().getHostAddress(), tcp.getPort(), false);
      socket.setEnabledProtocols(new String[] {TLS + VERSION});
      return socket;
    } catch (GeneralSecurityException e) {
      throw new IOException("this JVM does not support TLS " + VERSION + ": " + e.getMessage(), e);
    }
  }

  SpiffeId verifiedPeer() {
    return trustManager.claimedId().orElseThrow();
  }

  void record(SpiffeSpans spans) {
    span(spans).outcome(HandshakeOutcome.ACCEPTED).close();
  }

  void recordFailure(SpiffeSpans spans, Exception failure) {
    MtlsHandshakeSpan span = span(spans);
    Optional<HandshakeOutcome> rejection = peerRejection();
    if (rejection.isPresent()) {
      span.outcome(rejection.get());
      trustManager.claimedId().ifPresent(peer -> span.refusedId(peer.toString()));
    } else {
      CertificateErrors.reasonFor(failure, localSvid.getLeaf())
          .ifPresent(reason -> span.outcome(reason).refusedId(localSvid.getSpiffeId().toString()));
    }
    span.failed(failure).close();
  }

  private MtlsHandshakeSpan span(SpiffeSpans spans) {
    String self = localSvid.getSpiffeId().toString();
    String peer =
        trustManager.claimedId().or(() -> expected).map(SpiffeId::toString).orElse(UNKNOWN);
    boolean isClient = side == SpanKind.CLIENT;
    MtlsHandshakeSpan span =
        spans
            .detached()
            .startedAt(startedAt)
            .as(side)
            .mtlsHandshake(isClient ? self : peer, isClient ? peer : self);
    established
        .or(trustManager::session)
        .ifPresent(
            session ->
                span.tlsProtocolVersion(session.getProtocol().replace(TLS, ""))
                    .tlsCipher(session.getCipherSuite()));
    // Only a resumed session succeeds without a certificate.
    established.ifPresent(session -> span.sessionResumed(trustManager.outcome().isEmpty()));
    return span;
  }
}
