package io.meshspan.log.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Makes inputs from valid ones. The same seed gives the same inputs. Not thread-safe. */
public final class Mutator {
  private static final int MAX_REPEATED_BYTES = 1 << 15;
  private static final List<String> TEXTS =
      List.of(
          "",
          "0",
          "-1",
          "-0",
          "1.0",
          "0.5",
          "1e999",
          "1e-999",
          "2147483648",
          "9223372036854775807",
          "-9223372036854775808",
          "18446744073709551616",
          "NaN",
          "null",
          "true",
          "[]",
          "{}",
          "[null]",
          "[{}]",
          "\"\"",
          "\"",
          "\\",
          "\\ud800",
          " ",
          "\n",
          "\r\n",
          "é",
          "🕸",
          "\u00a0",
          "\ufeff",
          "\u2028");

  /** Which mutations keep most of an input valid. */
  public enum Syntax {
    /** Bytes, varints and big-endian numbers. */
    BINARY,
    /** The same within a nested field, whose length is then corrected. */
    PROTOBUF,
    /** Words, quoted strings and groups in brackets. */
    TEXT
  }

  private final SplittableRandom random;
  private final Syntax syntax;
  private final List<byte[]> dictionary;

  public Mutator(long seed, Syntax syntax, List<String> dictionary) {
    this.random = new SplittableRandom(seed);
    this.syntax = syntax;
    this.dictionary =
        Stream.concat(TEXTS.stream(), dictionary.stream())
            .map(word -> word.getBytes(UTF_8))
            .toList();
  }

  /** A copy with one mutation or a few, which may splice in parts of the donor. */
  public byte[] mutate(byte[] input, byte[] donor) {
    byte[] result = input;
    do {
      result =
          switch (random.nextInt(8) == 0 ? Syntax.BINARY : syntax) {
            case BINARY -> mutateBytes(result, donor);
            case PROTOBUF -> mutateField(result, donor);
            case TEXT -> mutateToken(result, donor);
          };
    } while (random.nextInt(5) < 2);
    return result;
  }

  private byte[] mutateBytes(byte[] in, byte[] donor) {
    if (in.length == 0) {
      return word();
    }
    int at = random.nextInt(in.length);
    int end = Math.min(in.length, at + 1 + random.nextInt(1 << random.nextInt(6)));
    int from = random.nextInt(donor.length + 1);
    return switch (random.nextInt(12)) {
      case 0 -> replace(in, at, at + 1, (byte) random.nextInt());
      case 1 -> replace(in, at, at + 1, (byte) random.nextInt(16));
      case 2 -> replace(in, at, at + 1, (byte) (in[at] ^ (1 << random.nextInt(8))));
      case 3 -> replace(in, at, at + 1, (byte) (in[at] + (random.nextBoolean() ? 1 : -1)));
      case 4 -> replace(in, at, at + 1, varint(boundary()));
      case 5 -> replace(in, at, at + 4, ByteBuffer.allocate(4).putInt((int) boundary()).array());
      case 6 -> replace(in, at, at + 8, ByteBuffer.allocate(8).putLong(boundary()).array());
      case 7 -> replace(in, at, random.nextInt(4) == 0 ? in.length : end);
      case 8 -> repeat(in, at, end);
      case 9 -> replace(in, at, random.nextBoolean() ? at : end, word());
      case 10 -> replace(in, at, end, Arrays.copyOfRange(donor, from, from + end - at));
      default -> replace(in, at, in.length, Arrays.copyOfRange(donor, from, donor.length));
    };
  }

  private byte[] mutateField(byte[] in, byte[] donor) {
    // Without a schema, a field is any tag of wire type 2 with a length that fits.
    int chosen = -1;
    for (int at = 0, found = 0; at + 1 < in.length; at++) {
      if ((in[at] & 0x87) == 2 && fieldEnd(in, at) <= in.length) {
        chosen = random.nextInt(++found) == 0 ? at : chosen;
        at = fieldEnd(in, at) - 1;
      }
    }
    if (chosen < 0 || random.nextInt(12) == 0) {
      return mutateBytes(in, donor);
    }
    int end = fieldEnd(in, chosen);
    byte[] content = Arrays.copyOfRange(in, chosen + (in[chosen + 1] < 0 ? 3 : 2), end);
    return switch (random.nextInt(24)) {
      case 0 -> replace(in, chosen, end);
      case 1 -> repeat(in, chosen, end);
      case 2 -> replace(in, chosen, end, field(random.nextInt(16), content));
      default -> replace(in, chosen, end, field(in[chosen] >> 3, mutateField(content, donor)));
    };
  }

  private static int fieldEnd(byte[] in, int tag) {
    if (in[tag + 1] >= 0) {
      return tag + 2 + in[tag + 1];
    }
    return tag + 3 + (in[tag + 1] & 0x7F) + (tag + 2 < in.length ? (in[tag + 2] & 0xFF) << 7 : 0);
  }

  /** A length-delimited field of protobuf, with a number below 16. */
  public static byte[] field(int number, byte[] content) {
    return replace(content, 0, 0, replace(varint(content.length), 0, 0, (byte) (number << 3 | 2)));
  }

  private byte[] mutateToken(byte[] in, byte[] donor) {
    int at = tokenStart(in);
    int end = tokenEnd(in, at);
    int from = tokenStart(donor);
    byte[] token =
        random.nextBoolean() ? word() : Arrays.copyOfRange(donor, from, tokenEnd(donor, from));
    return switch (random.nextInt(8)) {
      case 0 -> replace(in, at, end);
      case 1 -> repeat(in, at, random.nextBoolean() ? end : tokenEnd(in, end));
      case 2, 3 -> replace(in, at, at, token);
      default -> replace(in, at, end, token);
    };
  }

  private int tokenStart(byte[] in) {
    int at = random.nextInt(in.length + 1);
    while (at > 0 && at < in.length && isWord(in[at]) && isWord(in[at - 1])) {
      at--;
    }
    return at > 0 && in[at - 1] == '"' && random.nextInt(3) == 0 ? at - 1 : at;
  }

  private static int tokenEnd(byte[] in, int start) {
    int depth = 0;
    boolean isQuoted = false;
    for (int at = start; at < in.length; at++) {
      isQuoted ^= in[at] == '"';
      depth += "([{".indexOf(in[at]) >= 0 ? 1 : ")]}".indexOf(in[at]) >= 0 ? -1 : 0;
      boolean isInWord = at + 1 < in.length && isWord(in[at]) && isWord(in[at + 1]);
      if (depth <= 0 && !isQuoted && !isInWord) {
        return at + 1;
      }
    }
    return in.length;
  }

  private static boolean isWord(byte c) {
    return c < 0 || c == '_' || Character.isLetterOrDigit(c);
  }

  /** Rarely thousands of times, which finds recursion without a limit. */
  private byte[] repeat(byte[] in, int from, int to) {
    int most = random.nextInt(256) == 0 ? MAX_REPEATED_BYTES / (to - from + 1) : 2;
    String part = new String(in, from, to - from, ISO_8859_1);
    return replace(in, from, from, part.repeat(1 + random.nextInt(most + 1)).getBytes(ISO_8859_1));
  }

  private byte[] word() {
    return dictionary.get(random.nextInt(dictionary.size())).clone();
  }

  private long boundary() {
    long number = (1L << random.nextInt(random.nextBoolean() ? 32 : 64)) - random.nextInt(2);
    return random.nextInt(4) == 0 ? -number : number;
  }

  private static byte[] varint(long value) {
    return value >>> 7 == 0
        ? new byte[] {(byte) value}
        : replace(varint(value >>> 7), 0, 0, (byte) (value | 0x80));
  }

  /** A copy with other bytes in a range, which may reach beyond the end. */
  public static byte[] replace(byte[] in, int from, int to, byte... with) {
    int rest = Math.max(0, in.length - to);
    byte[] out = Arrays.copyOf(in, from + with.length + rest);
    System.arraycopy(with, 0, out, from, with.length);
    System.arraycopy(in, in.length - rest, out, from + with.length, rest);
    return out;
  }
}
