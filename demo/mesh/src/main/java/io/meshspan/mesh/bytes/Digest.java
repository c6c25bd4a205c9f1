package io.meshspan.mesh.bytes;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A 32-byte hash.
 *
 * @param bytes 32 bytes
 */
public record Digest(Bytes bytes) {
  /** Size in bytes. */
  public static final int SIZE = 32;

  public static final Digest ZERO = new Digest(Bytes.of(new byte[SIZE]));

  public Digest {
    if (bytes.size() != SIZE) {
      throw new IllegalArgumentException("a digest must have 32 bytes, got " + bytes.size());
    }
  }

  /** Returns the SHA-256 hash of the concatenated parts. */
  public static Digest sha256(Bytes... parts) {
    try {
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      for (Bytes part : parts) {
        sha256.update(part.toArray());
      }
      return new Digest(Bytes.of(sha256.digest()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  @Override
  public String toString() {
    return "0x" + bytes.hex();
  }
}
