package io.meshspan.cli.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A file in a Maven repository.
 *
 * @param path such as {@code org/slf4j/slf4j-api/1.7.36/slf4j-api-1.7.36.jar}
 * @param size in bytes
 * @param sha256 in lower-case hexadecimal
 */
public record Artifact(String path, long size, String sha256) {
  public String fileName() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Whether the file exists and has this artifact's content. */
  boolean matches(Path file) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && Files.size(file) == size
        && sha256(Files.readAllBytes(file)).equals(sha256);
  }

  static String sha256(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
