package io.meshspan.mesh.consensus;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A log entry that sets one setting. Encoded as UTF-8, {@code key=value}.
 *
 * @param key not empty, without {@code =}, does not start with NUL
 * @param value any text
 */
record SettingWrite(String key, String value) {
  SettingWrite {
    if (key.isEmpty() || key.contains("=") || key.startsWith("\0")) {
      throw new IllegalArgumentException(
          "a key must not be empty, contain = or start with NUL, got \"" + key + "\"");
    }
  }

  byte[] encode() {
    return (key + "=" + value).getBytes(StandardCharsets.UTF_8);
  }

  /** Empty for any other entry. */
  static Optional<SettingWrite> decode(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    int separator = text.indexOf('=');
    return separator < 1 || text.startsWith("\0")
        ? Optional.empty()
        : Optional.of(
            new SettingWrite(text.substring(0, separator), text.substring(separator + 1)));
  }
}
