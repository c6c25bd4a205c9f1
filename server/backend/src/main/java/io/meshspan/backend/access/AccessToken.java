package io.meshspan.backend.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The secret that every request must have. Compared in constant time, and never printed. */
public final class AccessToken {
  private static final String FLAG = "--token-file";
  private static final int MIN_LENGTH = 16;
  // The syntax of RFC 6750 §2.1.
  private static final Pattern SYNTAX = Pattern.compile("[A-Za-z0-9._~+/-]{1,4096}=*");

  private final byte[] digest;
  private final byte[] session;

  private AccessToken(String token) {
    this.digest = sha256(token);
    this.session = session(token);
  }

  /**
   * Reads a file that contains only the token; surrounding whitespace is ignored.
   *
   * @throws AccessException when the file is missing, readable by everybody, or has no token of at
   *     least 16 characters
   */
  public static AccessToken read(Path file) {
    String token = new String(SecretFile.readSecret(FLAG, file), UTF_8).strip();
    if (token.isEmpty()) {
      throw new AccessException(
          FLAG
              + ": "
              + file
              + " is empty: write a token to it, such as \"openssl rand -hex 32\" prints");
    }
    if (token.length() < MIN_LENGTH || !SYNTAX.matcher(token).matches()) {
      throw new AccessException(
          FLAG
              + ": "
              + file
              + " has no valid token: use 16 or more letters, digits and -._~+/ in one line, such"
              + " as \"openssl rand -hex 32\" prints");
    }
    return new AccessToken(token);
  }

  boolean matches(String candidate) {
    return MessageDigest.isEqual(digest, sha256(candidate));
  }

  boolean isSession(String cookie) {
    return MessageDigest.isEqual(session, cookie.getBytes(UTF_8));
  }

  /**
   * The value of the session cookie, derived from the token. Browsers send cookies to every port of
   * a host, so the cookie must not contain the token itself.
   */
  String session() {
    return new String(session, UTF_8);
  }

  private static byte[] session(String token) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(token.getBytes(UTF_8), "HmacSHA256"));
      byte[] derived = mac.doFinal("meshspan page session".getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encode(derived);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HmacSHA256; this one does not", e);
    }
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has SHA-256; this one does not", e);
    }
  }

  @Override
  public String toString() {
    return "a token";
  }
}
