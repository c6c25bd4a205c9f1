package io.meshspan.instrumentation.spiffe;

import io.spiffe.provider.SpiffeKeyManager;
import io.spiffe.provider.SpiffeTrustManager;
import io.spiffe.provider.SpiffeVerificationException;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.svid.x509svid.X509Svid;
import io.spiffe.workloadapi.X509Source;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Supplies TLS 1.3 contexts with a workload's X.509-SVID, for clients that take an {@link
 * SSLContext}. Each SVID has its own context, so that new connections use the current one and do
 * not resume earlier sessions. Meshspan's SDK calls it before each batch of spans:
 *
 * <pre>{@code
 * X509Source source = DefaultX509Source.newSource();
 * MeshspanSdk.builder().tls(SvidContext.toward(source, backendId)).start();
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class SvidContext implements Supplier<SSLContext> {
  private final X509Source source;
  private final Set<SpiffeId> servers;
  private Optional<CachedContext> last = Optional.empty();

  private record CachedContext(X509Svid svid, SSLContext context) {}

  private SvidContext(X509Source source, Set<SpiffeId> servers) {
    this.source = source;
    this.servers = servers;
  }

  /**
   * Creates a supplier whose contexts accept only these servers.
   *
   * @param source the caller closes it
   */
  public static SvidContext toward(X509Source source, SpiffeId... servers) {
    return new SvidContext(source, Set.of(servers));
  }

  /**
   * Returns the context for the current SVID.
   *
   * @throws IllegalStateException if the source has no SVID or is closed
   */
  @Override
  public synchronized SSLContext get() {
    X509Svid svid = source.getX509Svid();
    if (last.filter(cached -> cached.svid().equals(svid)).isEmpty()) {
      last = Optional.of(new CachedContext(svid, context()));
    }
    return last.get().context();
  }

  private SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(
          new KeyManager[] {new SpiffeKeyManager(source)},
          new TrustManager[] {new SpiffeTrustManager(source, this::verify)},
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must support TLS 1.3", e);
    }
  }

  /** Called before java-spiffe verifies the chain. */
  private void verify(SpiffeId server, X509Certificate[] chain) throws SpiffeVerificationException {
    if (!servers.contains(server)) {
      throw new SpiffeVerificationException(server + " is not an expected server");
    }
    try {
      LeafCertificates.verify(chain[0], server);
    } catch (CertificateException e) {
      SpiffeVerificationException rejection = new SpiffeVerificationException(e.getMessage());
      rejection.initCause(e);
      throw rejection;
    }
  }
}
