package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.spiffe.SpiffeSpans;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.workloadapi.X509Source;
import java.io.IOException;
import java.net.Socket;
import java.util.Set;
import javax.net.ssl.SSLSocket;

/**
 * Mutual TLS 1.3 over existing TCP connections. Each handshake uses the source's current SVID and
 * bundles, and is recorded as a {@code spiffe.mtls_handshake} span on both sides.
 *
 * <p>Results and exceptions are those of java-spiffe's trust manager, except that signing
 * certificates and certificates with several URIs are rejected, too.
 *
 * <p>Sessions are never resumed, which would skip the check of expired or replaced certificates.
 * The caller closes the TCP socket, even if the handshake fails.
 *
 * <p>Thread-safe. A handshake blocks the calling thread, limited by the socket's read timeout.
 */
public final class MutualTls {
  private final X509Source source;
  private final SpiffeSpans spans;
  private final SpiffeErrorGuard guard = new SpiffeErrorGuard();

  MutualTls(X509Source source, SpiffeSpans spans) {
    this.source = source;
    this.spans = spans;
  }

  /**
   * Performs a handshake as the client, and then the first exchange.
   *
   * @param server the expected server
   * @return the result of the first exchange
   * @throws IOException if either side rejects the other, or if the connection ends
   * @throws IllegalStateException if the source has no SVID
   */
  public <T> T connect(Socket tcp, SpiffeId server, FirstExchange<T> exchange) throws IOException {
    Handshake handshake = Handshake.asClient(source, server);
    try {
      T result = exchange.over(handshake.perform(tcp));
      guard.run(() -> handshake.record(spans));
      return result;
    } catch (IOException | RuntimeException e) {
      guard.run(() -> handshake.recordFailure(spans, e));
      throw e;
    }
  }

  /**
   * Performs a handshake as the server.
   *
   * @param clients the allowed clients
   * @throws IOException if either side rejects the other, or if the connection ends
   * @throws IllegalStateException if the source has no SVID
   */
  public AuthenticatedSocket accept(Socket tcp, Set<SpiffeId> clients) throws IOException {
    Handshake handshake = Handshake.asServer(source, clients);
    try {
      SSLSocket socket = handshake.perform(tcp);
      guard.run(() -> handshake.record(spans));
      return new AuthenticatedSocket(handshake.verifiedPeer(), socket);
    } catch (IOException | RuntimeException e) {
      guard.run(() -> handshake.recordFailure(spans, e));
      throw e;
    }
  }
}
