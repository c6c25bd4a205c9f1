package io.meshspan.mesh.consensus;

import java.util.Optional;

/**
 * The state of the register, a setting that all nodes write and read.
 *
 * @param version the log index of the last write; 0 before the first
 * @param server the node that answered
 */
public record RegisterState(long version, Optional<String> value, String server) {
  public static final String KEY = "register";

  /** The encoded state before the first write. */
  static final String EMPTY = "0";

  static String encode(long version, String value) {
    return version + " " + value;
  }

  static RegisterState decode(String encoded, String server) {
    String[] parts = encoded.split(" ", 2);
    Optional<String> value = parts.length == 2 ? Optional.of(parts[1]) : Optional.empty();
    return new RegisterState(Long.parseLong(parts[0]), value, server);
  }
}
