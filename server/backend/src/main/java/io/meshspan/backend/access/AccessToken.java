package io.meshspan.backend.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Identifies a token and its session cookie. It holds only a hash, so neither printing it nor the
 * time of a comparison reveals the secret.
 */
record AccessToken(String digest) {
  private static final int MIN_LENGTH = 16;
  // The syntax of RFC 6750 §2.1.
  private static final Pattern SYNTAX = Pattern.compile("[A-Za-z0-9._~+/-]{1,4096}=*");

  /** Empty if the text is too short for a token, or has other characters. */
  static Optional<AccessToken> parse(String text) {
    return text.length() >= MIN_LENGTH && SYNTAX.matcher(text).matches()
        ? Optional.of(ofSession(session(text)))
        : Optional.empty();
  }

  /** The token from which this cookie was derived. */
  static AccessToken ofSession(String cookie) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(cookie.getBytes(UTF_8));
      return new AccessToken(HexFormat.of().formatHex(digest));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has SHA-256; this one does not", e);
    }
  }

  /**
   * The value of the session cookie, derived from the token. Browsers send cookies to every port of
   * a host, so the cookie must not contain the token itself.
   */
  static String session(String token) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(token.getBytes(UTF_8), "HmacSHA256"));
      byte[] derived = mac.doFinal("meshspan page session".getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(derived);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has HmacSHA256; this one does not", e);
    }
  }
}
