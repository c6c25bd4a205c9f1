package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.spiffe.HandshakeOutcome;
import io.spiffe.bundle.BundleSource;
import io.spiffe.bundle.x509bundle.X509Bundle;
import io.spiffe.exception.BundleNotFoundException;
import io.spiffe.exception.InvalidSpiffeIdException;
import io.spiffe.provider.SpiffeTrustManager;
import io.spiffe.provider.SpiffeVerificationException;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.svid.x509svid.X509SvidValidator;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The trust manager of one handshake. It delegates to java-spiffe's, also rejects signing
 * certificates, and keeps the result for the span. It ignores host names. Not thread-safe.
 */
final class RecordingTrustManager extends X509ExtendedTrustManager {
  /** java-spiffe checks clients and servers alike, whatever their algorithm. */
  private static final String ANY_ALGORITHM = "UNKNOWN";

  private final BundleSource<X509Bundle> bundles;
  private final Set<SpiffeId> allowed;
  private Optional<SpiffeId> claimedId = Optional.empty();
  private Optional<HandshakeOutcome> outcome = Optional.empty();
  private Optional<SSLSession> session = Optional.empty();

  RecordingTrustManager(BundleSource<X509Bundle> bundles, Set<SpiffeId> allowed) {
    this.bundles = bundles;
    this.allowed = allowed;
  }

  /** The peer's SPIFFE ID, which may be unverified; empty until the peer has sent a certificate. */
  Optional<SpiffeId> claimedId() {
    return claimedId;
  }

  /** The result of the certificate check; empty until it has run. */
  Optional<HandshakeOutcome> outcome() {
    return outcome;
  }

  Optional<SSLSession> session() {
    return session;
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    try {
      claimedId = SvidIds.find(chain[0]);
      new SpiffeTrustManager(bundles, () -> allowed).checkClientTrusted(chain, ANY_ALGORITHM);
      LeafCertificates.verify(chain[0], SvidIds.idOf(chain[0]));
    } catch (CertificateException e) {
      outcome = Optional.of(reasonFor(e, chain));
      throw e;
    } catch (InvalidSpiffeIdException e) { // unchecked, but a rejection like any other
      outcome = Optional.of(HandshakeOutcome.UNTRUSTED);
      throw new CertificateException(e.getMessage(), e);
    }
    outcome = Optional.of(HandshakeOutcome.ACCEPTED);
  }

  /** java-spiffe checks the ID first, but a peer is "unauthorized" only if its chain is valid. */
  private HandshakeOutcome reasonFor(CertificateException rejection, X509Certificate[] chain) {
    if (!(rejection.getCause() instanceof SpiffeVerificationException)) {
      return CertificateErrors.reasonFor(rejection);
    }
    try {
      X509SvidValidator.verifyChain(List.of(chain), bundles);
      LeafCertificates.verify(chain[0], SvidIds.idOf(chain[0]));
      return HandshakeOutcome.UNAUTHORIZED;
    } catch (CertificateException e) {
      return CertificateErrors.reasonFor(e);
    } catch (BundleNotFoundException | RuntimeException e) {
      return HandshakeOutcome.UNTRUSTED;
    }
  }

  private void check(X509Certificate[] chain, Socket socket) throws CertificateException {
    session = Optional.ofNullable(((SSLSocket) socket).getHandshakeSession());
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    check(chain, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    check(chain);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
