package io.meshspan.instrumentation.spiffe;

import io.spiffe.exception.InvalidSpiffeIdException;
import io.spiffe.spiffeid.SpiffeId;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads the SPIFFE ID of a certificate. */
final class SvidIds {
  private static final int URI = 6; // RFC 5280, section 4.2.1.6: the choice of GeneralName

  private SvidIds() {}

  /** Like {@link #idOf}; empty if the certificate has no valid one. */
  static Optional<SpiffeId> find(X509Certificate leaf) {
    try {
      return Optional.of(idOf(leaf));
    } catch (CertificateException e) {
      return Optional.empty();
    }
  }

  /**
   * The SPIFFE ID of an X.509-SVID: its only URI subject alternative name.
   *
   * @throws CertificateException if there is not exactly one URI, or if it is not a SPIFFE ID
   */
  static SpiffeId idOf(X509Certificate leaf) throws CertificateException {
    Collection<List<?>> names = leaf.getSubjectAlternativeNames();
    List<String> uris =
        names == null
            ? List.of()
            : names.stream()
                .filter(name -> Objects.equals(name.get(0), URI))
                .map(name -> (String) name.get(1))
                .toList();
    if (uris.size() != 1) {
      throw new CertificateException(
          "an X.509-SVID must have exactly one URI as subject alternative name, found "
              + uris.size());
    }
    try {
      return SpiffeId.parse(uris.get(0));
    } catch (InvalidSpiffeIdException e) {
      throw new CertificateException("invalid SPIFFE ID: " + uris.get(0), e);
    }
  }
}
