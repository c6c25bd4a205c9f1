package io.meshspan.mesh.identity;

import io.meshspan.mesh.topology.NodeId;
import io.spiffe.exception.InvalidSpiffeIdException;
import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.spiffeid.TrustDomain;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** SPIFFE IDs of the mesh's nodes. */
public final class SpiffeIds {
  /** The trust domain of the mesh. */
  public static final TrustDomain TRUST_DOMAIN = TrustDomain.parse("mesh.example");

  /** An ID that is never issued. Expecting it rejects every peer. */
  static final SpiffeId NOBODY = SpiffeId.fromSegments(TRUST_DOMAIN, "nobody");

  private static final String KIND = "node";

  /** Type of a URI among the alternative names (RFC 5280, GeneralName). */
  private static final int URI = 6;

  private SpiffeIds() {}

  /** Returns an ID such as {@code spiffe://mesh.example/node/node-1}. */
  public static SpiffeId of(NodeId node) {
    return SpiffeId.fromSegments(TRUST_DOMAIN, KIND, node.toString());
  }

  /** Returns the node that the certificate names; empty if it is not of this mesh. */
  public static Optional<NodeId> nodeOf(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? Optional.empty()
          : names.stream()
              .filter(name -> name.get(0).equals(URI))
              .findFirst()
              .flatMap(name -> nodeOf(SpiffeId.parse((String) name.get(1))));
    } catch (CertificateParsingException | InvalidSpiffeIdException e) {
      return Optional.empty();
    }
  }

  static Optional<NodeId> nodeOf(SpiffeId id) {
    String prefix = "/" + KIND + "/";
    if (!id.getTrustDomain().equals(TRUST_DOMAIN) || !id.getPath().startsWith(prefix)) {
      return Optional.empty();
    }
    try {
      return Optional.of(NodeId.parse(id.getPath().substring(prefix.length())));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
