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

  /** Alerts without a reason, which are the ones that the JDK usually sends. */
  private static final Set<String> UNSPECIFIC = Set.of("certificate_unknown", "bad_certificate");

  private static final String ALERT = "alert: "; // the JDK has the alert only in the message

  private CertificateErrors() {}

  /** Why this side rejected the peer's certificate. */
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
   * Why the peer rejected this side's certificate: from its alert, or because the certificate is
   * not valid now. Empty if unknown.
   */
  static Optional<HandshakeOutcome> reasonFor(Exception failure, X509Certificate own) {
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
        ? validityError(own)
        : Optional.ofNullable(BY_ALERT.get(alert));
  }

  private static Optional<HandshakeOutcome> validityError(X509Certificate own) {
    try {
      own.checkValidity();
      return Optional.empty();
    } catch (CertificateExpiredException e) {
      return Optional.of(HandshakeOutcome.EXPIRED);
    } catch (CertificateNotYetValidException e) {
      return Optional.of(HandshakeOutcome.NOT_YET_VALID);
    }
  }
}
