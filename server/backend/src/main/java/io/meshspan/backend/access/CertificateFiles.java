package io.meshspan.backend.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.common.TlsProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate chain and its private key in two PEM files. New connections reload changed files,
 * at most once a second, so that renewed certificates need no restart. Invalid files are logged.
 *
 * <p>Thread-safe.
 */
public final class CertificateFiles implements TlsProvider {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateFiles.class);
  private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final Path certificate;
  private final Path key;
  private final AtomicLong nextCheck = new AtomicLong(System.nanoTime() + CHECK_INTERVAL_NANOS);
  private volatile Loaded loaded;

  private CertificateFiles(Path certificate, Path key) {
    this.certificate = certificate;
    this.key = key;
    this.loaded = new Loaded(modified(certificate), modified(key), load());
  }

  /** A key pair with the modification times of its files. */
  private record Loaded(FileTime certificateTime, FileTime keyTime, TlsKeyPair pair) {}

  /**
   * Reads both files.
   *
   * @param certificate PEM, the server's certificate first
   * @param key PKCS #8 in PEM, without a password
   * @throws AccessException when a file is invalid or the key is not that of the certificate
   */
  public static CertificateFiles read(Path certificate, Path key) {
    return new CertificateFiles(certificate, key);
  }

  @Override
  public TlsKeyPair keyPair(String hostname) {
    long due = nextCheck.get();
    long now = System.nanoTime();
    if (now - due >= 0 && nextCheck.compareAndSet(due, now + CHECK_INTERVAL_NANOS)) {
      reload();
    }
    return loaded.pair();
  }

  private void reload() {
    try {
      FileTime certificateTime = modified(certificate);
      FileTime keyTime = modified(key);
      Loaded before = loaded;
      if (certificateTime.equals(before.certificateTime()) && keyTime.equals(before.keyTime())) {
        return;
      }
      // Records the times before loading, so that a half-renewed pair is logged only once.
      loaded = new Loaded(certificateTime, keyTime, before.pair());
      loaded = new Loaded(certificateTime, keyTime, load());
      LOG.info("Loaded the renewed certificate {}", certificate);
    } catch (AccessException e) {
      LOG.warn("Still using the previous certificate: {}", e.getMessage());
    }
  }

  private static FileTime modified(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException e) {
      return FileTime.fromMillis(0); // load() reports the error
    }
  }

  private TlsKeyPair load() {
    byte[] certificatePem = SecretFile.read("--tls-cert", certificate).getBytes(UTF_8);
    byte[] keyPem = SecretFile.readSecret("--tls-key", key).getBytes(UTF_8);
    TlsKeyPair pair;
    try {
      pair =
          TlsKeyPair.of(new ByteArrayInputStream(keyPem), new ByteArrayInputStream(certificatePem));
    } catch (IllegalArgumentException e) {
      throw new AccessException(
          "--tls-cert "
              + certificate
              + " and --tls-key "
              + key
              + " must be a certificate and a PKCS #8 key without a password, both in PEM",
          e);
    }
    if (!isPair(pair.privateKey(), pair.certificateChain().get(0).getPublicKey())) {
      throw new AccessException(
          "--tls-key "
              + key
              + " is not the key of the first certificate in "
              + certificate
              + ": use the pair that was created together");
    }
    return pair;
  }

  private static boolean isPair(PrivateKey privateKey, PublicKey publicKey) {
    String algorithm =
        switch (privateKey.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> privateKey.getAlgorithm();
        };
    byte[] text = {1, 2, 3};
    try {
      Signature signing = Signature.getInstance(algorithm);
      signing.initSign(privateKey);
      signing.update(text);
      byte[] signature = signing.sign();
      signing.initVerify(publicKey);
      signing.update(text);
      return signing.verify(signature);
    } catch (GeneralSecurityException e) {
      return false; // keys of different kinds
    }
  }
}
