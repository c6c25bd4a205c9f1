package io.meshspan.sdk.redaction;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The first 64 bits of a value's HMAC-SHA-256 (RFC 2104): {@code hmac:9f86d081884c7d65}. Equal
 * values have equal hashes; the probability of any collision among a million values is one in
 * thirty million. Without the key, values cannot be found by trying. Thread-safe.
 */
final class KeyedHash implements RedactedValue {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;
  private static final int HASH_BYTES = 8;

  private final SecretKeySpec key;
  private final AtomicBoolean isLogged;

  private KeyedHash(byte[] key, boolean isLogged) {
    this.key = new SecretKeySpec(key, ALGORITHM);
    this.isLogged = new AtomicBoolean(isLogged);
  }

  /** Uses a shared key. */
  static KeyedHash with(String key) {
    return new KeyedHash(key.getBytes(StandardCharsets.UTF_8), true);
  }

  /** Uses a random key, which is logged when the first value is hashed. */
  static KeyedHash ofThisProcess() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return new KeyedHash(key, false);
  }

  @Override
  public boolean keepsAttributes() {
    return true;
  }

  @Override
  public String of(String value) {
    if (!isLogged.get() && isLogged.compareAndSet(false, true)) {
      LOGGER.info(
          "Sensitive attributes are hashed with a random key, so that equal values have equal"
              + " hashes within this process only. To compare them between processes and after a"
              + " restart, set MESHSPAN_REDACTION_KEY to the same secret everywhere.");
    }
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      byte[] hash = mac.doFinal(value.getBytes(StandardCharsets.UTF_8));
      return "hmac:" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must support " + ALGORITHM, e);
    }
  }
}
