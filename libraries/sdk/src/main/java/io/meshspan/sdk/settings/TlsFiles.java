package io.meshspan.sdk.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the files that OpenTelemetry's exporters read for TLS. Their own errors do not name the
 * setting.
 */
final class TlsFiles {
  private static final long MAX_BYTES = 16L << 20;
  private static final Pattern PEM_KEY =
      Pattern.compile("(?s)-----BEGIN PRIVATE KEY-----(.*)-----END PRIVATE KEY-----");

  private TlsFiles() {}

  static boolean hasCertificates(String file) {
    try {
      return !CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(read(file)))
          .isEmpty();
    } catch (IOException | CertificateException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Whether the file has an unencrypted PKCS #8 key, in PEM or DER format. */
  static boolean hasPrivateKey(String file) {
    try {
      byte[] content = read(file);
      Matcher pem = PEM_KEY.matcher(new String(content, ISO_8859_1).trim());
      byte[] key = pem.matches() ? Base64.getMimeDecoder().decode(pem.group(1)) : content;
      return isKey("RSA", key) || isKey("EC", key);
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean isKey(String algorithm, byte[] key) {
    try {
      KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key));
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Reading a pipe or a device could block the application's start. */
  private static byte[] read(String file) throws IOException {
    Path path = Path.of(file);
    if (!Files.isRegularFile(path) || Files.size(path) > MAX_BYTES) {
      throw new IOException(file + " is not a file with keys or certificates");
    }
    return Files.readAllBytes(path);
  }
}
