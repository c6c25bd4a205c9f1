package io.meshspan.instrumentation.spiffe;

import io.meshspan.api.spiffe.HandshakeOutcome;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Derives from an exception why a certificate was rejected. */
final class CertificateErrors {
  /** RFC 8446, section 6.2. */
  private static final Map<String, HandshakeOutcome> BY_ALERT =
      Map.of(
          "certificate_expired", HandshakeOutcome.EXPIRED,
          "unknown_ca", HandshakeOutcome.UNTRUSTED,
          "access_denied", HandshakeOutcome.UNAUTHORIZED);

  /** Alerts that give no reason. The JDK usually sends these. */
  private static final Set<String> UNSPECIFIC = Set.of("certificate_unknown", "bad_certificate");

  private static final String ALERT = "alert: "; // the JDK has the alert only in the message

  private CertificateErrors() {}

  /** Returns why this side rejected the peer's certificate. */
  static HandshakeOutcome reasonFor(CertificateException error) {
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return HandshakeOutcome.EXPIRED;
      }
      if (cause instanceof CertificateNotYetValidException) {
        return HandshakeOutcome.NOT_YET_VALID;
      }
    }
    return HandshakeOutcome.UNTRUSTED;
  }

  /**
   * Returns why the peer rejected this side's certificate; empty if unknown. If the peer's alert
   * gives no reason, the certificate's validity period is checked.
   */
  static Optional<HandshakeOutcome> reasonFor(Exception failure, X509Certificate localCertificate) {
    if (!(failure instanceof SSLException) || failure.getMessage() == null) {
      return Optional.empty();
    }
    String message = failure.getMessage();
    int at = message.lastIndexOf(ALERT);
    if (at < 0) {
      return Optional.empty();
    }
    String alert = message.substring(at + ALERT.length());
    return UNSPECIFIC.contains(alert)
        ? validityError(localCertificate)
        : Optional.ofNullable(BY_ALERT.get(alert));
  }

  private static Optional<HandshakeOutcome> validityError(X509Certificate localCertificate) {
    try {
      localCertificate.checkValidity();
      return Optional.empty();
    } catch (CertificateExpiredException e) {
      return Optional.of(HandshakeOutcome.EXPIRED);
    } catch (CertificateNotYetValidException e) {
      return Optional.of(HandshakeOutcome.NOT_YET_VALID);
    }
  }
}
