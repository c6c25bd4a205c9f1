package io.meshspan.mesh.contract;

import io.meshspan.mesh.bytes.Bytes;
import java.nio.charset.StandardCharsets;

/** Thrown if a contract call reverted or ran out of gas. */
public final class RevertedException extends Exception {
  private static final Bytes ERROR_WITH_TEXT = Bytes.fromHex("08c379a0");
  private static final int TEXT_FROM = 4 + 64;

  RevertedException(String error, Bytes data) {
    super(describe(error, data));
  }

  /** Returns the error with the contract's reason, decoded if it is text. */
  static String describe(String error, Bytes data) {
    if (data.isEmpty()) {
      return error;
    }
    if (data.startsWith(ERROR_WITH_TEXT) && data.size() > TEXT_FROM) {
      byte[] text = data.slice(TEXT_FROM, data.size()).toArray();
      return error + ": " + new String(text, StandardCharsets.UTF_8).replace("\0", "");
    }
    return error + ": " + data.slice(0, Math.min(4, data.size()));
  }
}
