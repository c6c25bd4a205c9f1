package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * Encodes a list of strings as a common prefix and suffixes. The suffixes are packed hex digits,
 * deflated or plain, whichever is smallest. Lossless for any UTF-16 units, including unpaired
 * surrogates.
 */
final class StringTable {
  private static final int PLAIN = 0;
  private static final int DEFLATED = 1;
  private static final int HEX = 2;
  private static final int MIN_DEFLATED_BYTES = 48;

  /**
   * Names and keys. A segment keeps its table for minutes, so longer values would fill the old
   * generation; blocks cache those.
   */
  private static final int MAX_CACHED_LENGTH = 128;

  private StringTable() {}

  static void write(List<String> texts, DeflateCodec codec, ByteWriter out) {
    if (texts.isEmpty()) {
      return;
    }
    String prefix = commonPrefix(texts);
    int start = prefix.length();
    int count = texts.size();
    long[] lengths = new long[count];
    boolean hex = true;
    for (int i = 0; i < count; i++) {
      String text = texts.get(i);
      lengths[i] = (long) text.length() - start;
      hex = hex && isHex(text, start);
    }
    ByteWriter prefixBytes = new ByteWriter();
    units(prefix, 0, prefixBytes);
    if (hex) {
      out.int8(HEX);
      out.varint(prefixBytes.size());
      out.raw(prefixBytes);
      IntegerColumn.write(lengths, count, codec, out);
      BitPackedArray digits = new BitPackedArray();
      for (String text : texts) {
        for (int i = start; i < text.length(); i++) {
          digits.add(Character.digit(text.charAt(i), 16), 4);
        }
      }
      digits.writeTo(out);
      return;
    }
    ByteWriter suffixes = new ByteWriter(Math.toIntExact(Arrays.stream(lengths).sum()));
    for (int i = 0; i < count; i++) {
      int before = suffixes.size();
      units(texts.get(i), start, suffixes);
      lengths[i] = (long) suffixes.size() - before;
    }
    byte[] plain = suffixes.toBytes();
    byte[] deflated = plain.length < MIN_DEFLATED_BYTES ? plain : codec.deflate(plain);
    boolean shorter = deflated.length < plain.length - 2;
    out.int8(shorter ? DEFLATED : PLAIN);
    out.varint(prefixBytes.size());
    out.raw(prefixBytes);
    IntegerColumn.write(lengths, count, codec, out);
    out.varint(plain.length);
    if (shorter) {
      out.varint(deflated.length);
      out.raw(deflated, 0, deflated.length);
    } else {
      out.raw(plain, 0, plain.length);
    }
  }

  static List<String> read(ByteReader in, int count, DeflateCodec codec) {
    return List.copyOf(readLazily(in, count, codec));
  }

  /** Returns a {@link LazyList}: a search needs only a few strings of a block. */
  static List<String> readLazily(ByteReader in, int count, DeflateCodec codec) {
    if (count == 0) {
      return List.of();
    }
    int encoding = in.int8();
    byte[] prefixBytes = in.raw(in.varint());
    String prefix = text(prefixBytes, 0, prefixBytes.length);
    long[] lengths = IntegerColumn.read(in, count, codec);
    int[] offsets = new int[count + 1];
    for (int i = 0; i < count; i++) {
      offsets[i + 1] = Math.addExact(offsets[i], Math.toIntExact(lengths[i]));
    }
    if (encoding == HEX) {
      byte[] digits = in.raw(in.varint());
      return new LazyList<>(
          count, StringTable::isShort, i -> prefix.concat(hex(digits, offsets[i], offsets[i + 1])));
    }
    int size = Math.toIntExact(in.varint());
    IntFunction<byte[]> bytesUpTo;
    if (encoding == DEFLATED) {
      bytesUpTo = new DeflatedBytes(in.view(in.varint()), size, codec)::upTo;
    } else if (encoding == PLAIN) {
      byte[] plain = in.raw(size);
      bytesUpTo = end -> plain;
    } else {
      throw new IllegalArgumentException("unknown form of strings " + encoding);
    }
    return new LazyList<>(
        count,
        StringTable::isShort,
        i -> prefix.concat(text(bytesUpTo.apply(offsets[i + 1]), offsets[i], offsets[i + 1])));
  }

  static boolean isShort(String text) {
    return text.length() <= MAX_CACHED_LENGTH;
  }

  private static String hex(byte[] digits, int from, int end) {
    Objects.checkFromToIndex(from, end, 2L * digits.length);
    byte[] text = new byte[end - from];
    for (int i = from; i < end; i++) {
      text[i - from] = (byte) "0123456789abcdef".charAt((digits[i >>> 1] >>> ((i & 1) * 4)) & 15);
    }
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  private static String commonPrefix(List<String> texts) {
    String first = texts.get(0);
    int length = first.length();
    for (String text : texts) {
      length = Math.min(length, text.length());
      int i = 0;
      while (i < length && text.charAt(i) == first.charAt(i)) {
        i++;
      }
      length = i;
    }
    return first.substring(0, length);
  }

  private static boolean isHex(String text, int start) {
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        return false;
      }
    }
    return true;
  }

  // One to three bytes for each UTF-16 unit, as in UTF-8.
  private static void units(String text, int start, ByteWriter out) {
    if (isAscii(text)) {
      out.lowBytes(text, start);
      return;
    }
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        out.int8(c);
      } else if (c < 0x800) {
        out.int8(0xC0 | c >>> 6);
        out.int8(0x80 | (c & 0x3F));
      } else {
        out.int8(0xE0 | c >>> 12);
        out.int8(0x80 | (c >>> 6 & 0x3F));
        out.int8(0x80 | (c & 0x3F));
      }
    }
  }

  private static String text(byte[] bytes, int from, int end) {
    int at = Objects.checkFromToIndex(from, end, bytes.length);
    while (at < end && bytes[at] >= 0) {
      at++;
    }
    if (at == end) {
      return new String(bytes, from, end - from, StandardCharsets.ISO_8859_1);
    }
    StringBuilder text = new StringBuilder(end - from);
    for (at = from; at < end; ) {
      int first = bytes[at++];
      if (first >= 0) {
        text.append((char) first);
      } else if ((first & 0xE0) == 0xC0) {
        text.append((char) ((first & 0x1F) << 6 | (bytes[at++] & 0x3F)));
      } else {
        text.append(
            (char) ((first & 0x0F) << 12 | (bytes[at++] & 0x3F) << 6 | (bytes[at++] & 0x3F)));
      }
    }
    return text.toString();
  }
}
