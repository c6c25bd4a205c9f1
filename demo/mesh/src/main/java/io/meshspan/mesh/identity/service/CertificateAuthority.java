package io.meshspan.mesh.identity.service;

import io.spiffe.spiffeid.SpiffeId;
import io.spiffe.spiffeid.TrustDomain;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Issues X.509-SVIDs (X509-SVID standard, section 4; RFC 5280) with P-256 keys and SHA-256.
 * Thread-safe.
 */
final class CertificateAuthority {
  static final Duration ROOT_LIFETIME = Duration.ofDays(365);

  /** Tolerated difference between the clocks of nodes. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

  private static final int SERIAL_BITS = 127; // RFC 5280 §4.1.2.2: positive, at most 20 octets
  private static final String SIGNATURE = "SHA256withECDSA";

  private final IssuedSvid root;

  CertificateAuthority(IssuedSvid root) {
    this.root = root;
  }

  /** Creates an authority with a new root. */
  static CertificateAuthority create(TrustDomain trustDomain, Instant now) throws IOException {
    return new CertificateAuthority(
        certify(
            Optional.empty(),
            trustDomain.newSpiffeId(),
            new Validity(now.minus(CLOCK_SKEW), now.plus(ROOT_LIFETIME)),
            (certificate, key) -> {
              certificate.addExtension(
                  Extension.basicConstraints, true, new BasicConstraints(true));
              certificate.addExtension(
                  Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
              certificate.addExtension(
                  Extension.subjectKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
            }));
  }

  IssuedSvid root() {
    return root;
  }

  /** Issues an SVID that is valid from now on. */
  IssuedSvid issue(SpiffeId id, Instant now, Duration lifetime) throws IOException {
    return issue(id, new Validity(now.minus(CLOCK_SKEW), now.plus(lifetime)));
  }

  IssuedSvid issue(SpiffeId id, Validity validity) throws IOException {
    return certify(
        Optional.of(root),
        id,
        validity,
        (certificate, key) -> {
          certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
          certificate.addExtension(
              Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
          certificate.addExtension(
              Extension.extendedKeyUsage,
              false,
              new ExtendedKeyUsage(
                  new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                  }));
          certificate.addExtension(
              Extension.authorityKeyIdentifier,
              false,
              new JcaX509ExtensionUtils()
                  .createAuthorityKeyIdentifier(root.certificate().getPublicKey()));
        });
  }

  private interface Extensions {
    void addTo(X509v3CertificateBuilder certificate, PublicKey key)
        throws IOException, GeneralSecurityException;
  }

  /** Creates a key and its certificate, which is self-signed if there is no issuer. */
  private static IssuedSvid certify(
      Optional<IssuedSvid> issuer, SpiffeId id, Validity validity, Extensions extensions)
      throws IOException {
    String path = id.getPath();
    String name = path.isEmpty() ? "root" : path.substring(path.lastIndexOf('/') + 1);
    X500Name subject = new X500Name("O=" + id.getTrustDomain().getName() + ",CN=" + name);
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair keys = generator.generateKeyPair();
      X509v3CertificateBuilder certificate =
          new JcaX509v3CertificateBuilder(
              issuer
                  .map(it -> it.certificate().getSubjectX500Principal().getEncoded())
                  .map(X500Name::getInstance)
                  .orElse(subject),
              new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE),
              Date.from(validity.from()),
              Date.from(validity.to()),
              subject,
              keys.getPublic());
      certificate.addExtension(
          Extension.subjectAlternativeName,
          false,
          new GeneralNames(new GeneralName(GeneralName.uniformResourceIdentifier, id.toString())));
      extensions.addTo(certificate, keys.getPublic());
      ContentSigner signer =
          new JcaContentSignerBuilder(SIGNATURE)
              .build(issuer.map(IssuedSvid::key).orElse(keys.getPrivate()));
      return new IssuedSvid(
          new JcaX509CertificateConverter().getCertificate(certificate.build(signer)),
          keys.getPrivate());
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IOException("cannot create a certificate: " + e.getMessage(), e);
    }
  }

  /** The validity of a certificate, which has a resolution of seconds. */
  record Validity(Instant from, Instant to) {}
}
