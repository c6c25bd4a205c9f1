package io.meshspan.instrumentation.spiffe;

import io.spiffe.spiffeid.SpiffeId;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * Checks that a peer's certificate is a leaf and not a signing certificate (X509-SVID, section
 * 5.2). java-spiffe does not check this for peers.
 */
final class LeafCertificates {
  private static final int NO_CA = -1;
  private static final int KEY_CERT_SIGN = 5; // RFC 5280, section 4.2.1.3
  private static final int CRL_SIGN = 6;

  private LeafCertificates() {}

  /**
   * Checks a certificate.
   *
   * @param id the certificate's SPIFFE ID
   * @throws CertificateException if it is not a leaf certificate of a workload
   */
  static void verify(X509Certificate certificate, SpiffeId id) throws CertificateException {
    boolean[] usage = certificate.getKeyUsage();
    if (certificate.getBasicConstraints() != NO_CA
        || (usage != null && (usage[KEY_CERT_SIGN] || usage[CRL_SIGN]))) {
      throw new CertificateException(
          "the certificate of " + id + " is a signing certificate, not a workload's");
    }
    if (id.getPath().isEmpty()) {
      throw new CertificateException(id + " is a trust domain, not a workload");
    }
  }
}
