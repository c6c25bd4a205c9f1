package io.meshspan.mesh.identity.service;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.spiffe.spiffeid.TrustDomain;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores an authority's root in {@code root.crt} and {@code root.key} (DER, PKCS#8). Only the owner
 * can read the key.
 */
final class AuthorityFiles {
  private static final Logger LOG = LoggerFactory.getLogger(AuthorityFiles.class);
  private static final Duration RENEWAL_PERIOD = Duration.ofDays(30);

  private final Path certificate;
  private final Path key;

  private AuthorityFiles(Path directory) {
    this.certificate = directory.resolve("root.crt");
    this.key = directory.resolve("root.key");
  }

  /** Creates a directory that only its owner can access. */
  static void makePrivate(Path directory) throws IOException {
    Files.createDirectories(directory);
    if (hasPermissions(directory)) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }
  }

  /**
   * Returns the authority of a directory. Creates a new one if there is none or its root expires
   * soon.
   *
   * @throws IOException if the files cannot be read or written
   */
  static CertificateAuthority open(Path directory, TrustDomain trustDomain, Instant now)
      throws IOException {
    AuthorityFiles files = new AuthorityFiles(directory);
    if (files.exist()) {
      IssuedSvid root = files.read();
      Instant end = root.certificate().getNotAfter().toInstant();
      if (end.isAfter(now.plus(RENEWAL_PERIOD))) {
        return new CertificateAuthority(root);
      }
      LOG.warn("replacing the root, which expires at {}", end);
    }
    CertificateAuthority created = CertificateAuthority.create(trustDomain, now);
    files.write(created.root());
    return created;
  }

  /**
   * Returns the authority of a directory that several services share. Never replaces its root, as
   * the services' nodes would no longer trust each other.
   *
   * @throws IOException if the files cannot be read, or the root has expired
   */
  static CertificateAuthority openShared(Path directory, Instant now) throws IOException {
    AuthorityFiles files = new AuthorityFiles(directory);
    if (!files.exist()) {
      throw new IOException(
          directory + " has no root.crt and root.key; copy them from another service's --data");
    }
    IssuedSvid root = files.read();
    Instant end = root.certificate().getNotAfter().toInstant();
    if (!end.isAfter(now)) {
      throw new IOException(
          files.certificate + " expired at " + end + "; give all services a new root");
    }
    return new CertificateAuthority(root);
  }

  private boolean exist() {
    return Files.exists(key) && Files.exists(certificate);
  }

  private IssuedSvid read() throws IOException {
    try {
      X509Certificate root =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(certificate)));
      PrivateKey rootKey =
          KeyFactory.getInstance("EC")
              .generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(key)));
      return new IssuedSvid(root, rootKey);
    } catch (GeneralSecurityException e) {
      throw new IOException(
          certificate
              + " or "
              + key.getFileName()
              + " is damaged; delete both to create a new root",
          e);
    }
  }

  private void write(IssuedSvid root) throws IOException {
    Files.deleteIfExists(key);
    FileAttribute<?>[] permissions =
        hasPermissions(key.getParent())
            ? new FileAttribute<?>[] {
              PosixFilePermissions.asFileAttribute(
                  Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE))
            }
            : new FileAttribute<?>[0];
    try (SeekableByteChannel out =
        Files.newByteChannel(key, Set.of(CREATE_NEW, WRITE), permissions)) {
      out.write(ByteBuffer.wrap(root.key().getEncoded()));
    }
    try {
      Files.write(certificate, root.certificate().getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot write the root's certificate", e);
    }
  }

  private static boolean hasPermissions(Path path) throws IOException {
    return Files.getFileStore(path).supportsFileAttributeView("posix");
  }
}
