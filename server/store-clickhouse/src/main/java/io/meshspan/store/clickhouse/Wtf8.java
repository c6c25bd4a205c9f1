package io.meshspan.store.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;

/**
 * WTF-8: UTF-8 that encodes an unpaired surrogate as three bytes instead of replacing it. JSON
 * input can contain such strings.
 */
final class Wtf8 {
  private Wtf8() {}

  static byte[] encode(String text) {
    ByteArrayOutputStream bytes = null;
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (!Character.isSurrogate(unit)) {
        continue;
      }
      if (text.codePointAt(i) != unit) {
        i++;
      } else {
        bytes = bytes == null ? new ByteArrayOutputStream() : bytes;
        bytes.writeBytes(text.substring(from, i).getBytes(UTF_8));
        bytes.write(0xED);
        bytes.write(0x80 | ((unit >> 6) & 0x3F));
        bytes.write(0x80 | (unit & 0x3F));
        from = i + 1;
      }
    }
    if (bytes == null) {
      return text.getBytes(UTF_8);
    }
    bytes.writeBytes(text.substring(from).getBytes(UTF_8));
    return bytes.toByteArray();
  }

  static String decode(byte[] bytes, int start, int length) {
    String text = new String(bytes, start, length, UTF_8);
    if (text.indexOf('\uFFFD') < 0) {
      return text;
    }
    StringBuilder exact = new StringBuilder();
    int from = start;
    for (int i = start; i + 2 < start + length; i++) {
      if (bytes[i] == (byte) 0xED && (bytes[i + 1] & 0xE0) == 0xA0) {
        exact.append(new String(bytes, from, i - from, UTF_8));
        exact.append((char) (0xD000 | (bytes[i + 1] & 0x3F) << 6 | (bytes[i + 2] & 0x3F)));
        i += 2;
        from = i + 1;
      }
    }
    return exact.append(new String(bytes, from, start + length - from, UTF_8)).toString();
  }
}
