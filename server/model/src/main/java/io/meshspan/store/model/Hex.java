package io.meshspan.store.model;

import java.util.HexFormat;

/** Ids in hexadecimal. */
final class Hex {
  private Hex() {}

  /** 16 lower-case digits. */
  static String of(long bits) {
    return HexFormat.of().toHexDigits(bits);
  }

  /** Whether the text is 1 to {@code max} hex digits of either case. */
  static boolean isHex(String text, int max) {
    return !text.isEmpty() && text.length() <= max && text.chars().allMatch(HexFormat::isHexDigit);
  }
}
