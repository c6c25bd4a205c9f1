package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.bytes.LongSet;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Encodes a column of integers with the smallest of several encodings. The package documentation
 * specifies them.
 */
final class IntegerColumn {
  private static final int CONSTANT = 0;
  private static final int FRAME_OF_REFERENCE = 1;
  private static final int DELTA = 2;
  private static final int MAGNITUDES = 3;
  private static final int DICTIONARY = 4;
  private static final int DEFLATED_CODES = 5;

  /**
   * Needs another column and is decoded by {@link Block}; see {@link StringToNumberCorrelation}.
   */
  static final int CORRELATED = 6;

  private static final int UNSIGNED_MAGNITUDES = 7;

  private static final int MAX_DISTINCT = 512;
  private static final int MAX_BIT_SET_WIDTH = 13;
  private static final int MIN_DEFLATED_VALUES = 96;

  private IntegerColumn() {}

  static void write(long[] values, int count, DeflateCodec codec, ByteWriter out) {
    if (count == 0) {
      return;
    }
    Frame frame = Frame.of(values, count);
    if (frame.width == 0) {
      out.int8(CONSTANT);
      out.zigzag(frame.min);
      return;
    }
    long[] deltas = deltas(values, count);
    Frame deltaFrame = Frame.of(deltas, count - 1);
    long[] distinct = distinct(values, count, frame);
    int codeWidth = 64 - Long.numberOfLeadingZeros(Math.max(0, distinct.length - 1));
    long frameBits = (long) frame.width * count;
    long deltaBits = (long) deltaFrame.width * (count - 1);
    long bitsAsMagnitudes = magnitudeBits(values, count);
    long bitsAsDictionary =
        distinct.length == 0 ? Long.MAX_VALUE : codeWidth * (long) count + dictionaryBits(distinct);
    long best =
        Math.min(Math.min(frameBits, deltaBits), Math.min(bitsAsMagnitudes, bitsAsDictionary));
    if (distinct.length > 2
        && distinct.length <= 256
        && writeDeflated(distinct, values, count, best - best / 8, codec, out)) {
      return;
    }
    if (best == frameBits) {
      out.int8(FRAME_OF_REFERENCE);
      frame.write(values, count, out);
    } else if (best == deltaBits) {
      out.int8(DELTA);
      out.zigzag(values[0]);
      deltaFrame.write(deltas, count - 1, out);
    } else if (best == bitsAsMagnitudes) {
      out.int8(frame.min < 0 ? MAGNITUDES : UNSIGNED_MAGNITUDES);
      writeMagnitudes(unsigned(values, count), count, codec, out);
    } else {
      out.int8(DICTIONARY);
      writeDistinct(distinct, out);
      out.packed(codes(distinct, values, count), count, codeWidth);
    }
  }

  static long[] read(ByteReader in, int count, DeflateCodec codec) {
    long[] values = new long[count];
    if (count == 0) {
      return values;
    }
    int encoding = in.int8();
    switch (encoding) {
      case CONSTANT -> Arrays.fill(values, in.zigzag());
      case FRAME_OF_REFERENCE -> Frame.read(in, values, count);
      case DELTA -> readDeltas(in, values, count);
      case MAGNITUDES -> {
        readMagnitudes(in, values, count, codec);
        for (int i = 0; i < count; i++) {
          values[i] = (values[i] >>> 1) ^ -(values[i] & 1);
        }
      }
      case UNSIGNED_MAGNITUDES -> readMagnitudes(in, values, count, codec);
      case DICTIONARY -> readDictionary(in, values, count);
      case DEFLATED_CODES -> readDeflatedCodes(in, values, count, codec);
      default -> throw new IllegalArgumentException("unknown form of integers " + encoding);
    }
    return values;
  }

  private static long[] deltas(long[] values, int count) {
    long[] deltas = new long[count];
    for (int i = 1; i < count; i++) {
      deltas[i - 1] = values[i] - values[i - 1];
    }
    return deltas;
  }

  private static void readDeltas(ByteReader in, long[] into, int count) {
    long value = in.zigzag();
    long[] deltas = new long[count];
    Frame.read(in, deltas, count - 1);
    into[0] = value;
    for (int i = 1; i < count; i++) {
      value += deltas[i - 1];
      into[i] = value;
    }
  }

  /** The estimated size in bits of the magnitude encoding. */
  static long magnitudeBits(long[] values, int count) {
    int[] histogram = new int[65];
    long bits = 0;
    long[] unsigned = unsigned(values, count);
    for (int i = 0; i < count; i++) {
      int length = width(unsigned[i]);
      histogram[length]++;
      bits += Math.max(0, length - 1);
    }
    // The entropy code of the bit lengths, plus its table.
    double lengthBits = 160;
    for (int each : histogram) {
      lengthBits += each == 0 ? 0 : each * Math.log((double) count / each) / Math.log(2);
    }
    return bits + (long) lengthBits;
  }

  /** Zigzag-encoded if any value is negative. */
  private static long[] unsigned(long[] values, int count) {
    long signs = 0;
    for (int i = 0; i < count; i++) {
      signs |= values[i];
    }
    if (signs >= 0) {
      return values;
    }
    long[] unsigned = new long[count];
    for (int i = 0; i < count; i++) {
      unsigned[i] = (values[i] << 1) ^ (values[i] >> 63);
    }
    return unsigned;
  }

  // For values of very different magnitudes: the bit length of each, then its bits without the
  // highest, which is always 1.
  private static void writeMagnitudes(
      long[] values, int count, DeflateCodec codec, ByteWriter out) {
    long[] lengths = new long[count];
    BitPackedArray bits = new BitPackedArray();
    for (int i = 0; i < count; i++) {
      int length = width(values[i]);
      lengths[i] = length;
      bits.add(values[i], Math.max(0, length - 1));
    }
    writeLengths(lengths, count, codec, out);
    bits.writeTo(out);
  }

  // Never uses the magnitude encoding, which would recurse forever.
  private static void writeLengths(long[] lengths, int count, DeflateCodec codec, ByteWriter out) {
    Frame frame = Frame.of(lengths, count);
    long[] distinct = distinct(lengths, count, frame);
    long frameBits = (long) frame.width * count;
    if (distinct.length == 0 || !writeDeflated(distinct, lengths, count, frameBits, codec, out)) {
      out.int8(FRAME_OF_REFERENCE);
      frame.write(lengths, count, out);
    }
  }

  private static void readMagnitudes(ByteReader in, long[] into, int count, DeflateCodec codec) {
    switch (in.int8()) {
      case FRAME_OF_REFERENCE -> Frame.read(in, into, count);
      case DEFLATED_CODES -> readDeflatedCodes(in, into, count, codec);
      default -> throw new IllegalArgumentException("unknown form of bit lengths");
    }
    replaceLengths(into, BitPackedArray.read(in));
  }

  /** Replaces each bit length by its value. */
  private static void replaceLengths(long[] into, BitPackedArray bits) {
    for (int i = 0; i < into.length; i++) {
      int length = (int) into[i];
      if (length < 0 || length > 64) {
        throw new IllegalArgumentException("a length of " + length + " bits");
      }
      int isNonZero = -length >>> 31;
      int width = length - isNonZero;
      into[i] = bits.next(width) | (long) isNonZero << width;
    }
  }

  /** The distinct values, sorted; none if there are too many for a dictionary. */
  private static long[] distinct(long[] values, int count, Frame frame) {
    int max = Math.min(MAX_DISTINCT, count / 2);
    if (frame.width <= MAX_BIT_SET_WIDTH) {
      BitSet seen = new BitSet(1 << frame.width);
      for (int i = 0; i < count; i++) {
        seen.set((int) (values[i] - frame.min));
      }
      return seen.cardinality() > max
          ? new long[0]
          : seen.stream().mapToLong(distance -> frame.min + distance).toArray();
    }
    LongSet distinct = new LongSet();
    for (int i = 0; i < count; i++) {
      distinct.add(values[i]);
      if (distinct.size() > max) {
        return new long[0];
      }
    }
    return distinct.sorted();
  }

  private static long dictionaryBits(long[] distinct) {
    return 48 + (long) Frame.of(distinct, distinct.length).width * distinct.length;
  }

  private static void writeDistinct(long[] distinct, ByteWriter out) {
    out.varint(distinct.length);
    Frame.of(distinct, distinct.length).write(distinct, distinct.length, out);
  }

  private static long[] readDistinct(ByteReader in) {
    int size = Math.toIntExact(in.varint());
    if (size < 1 || size > MAX_DISTINCT) {
      throw new IllegalArgumentException("a dictionary of " + size + " numbers");
    }
    long[] distinct = new long[size];
    Frame.read(in, distinct, size);
    return distinct;
  }

  private static long[] codes(long[] distinct, long[] values, int count) {
    long[] codes = new long[count];
    long min = distinct[0];
    long range = distinct[distinct.length - 1] - min;
    if (range < 0 || range > count) {
      for (int i = 0; i < count; i++) {
        codes[i] = Arrays.binarySearch(distinct, values[i]);
      }
      return codes;
    }
    // Close values, such as bit lengths and the codes of strings, need no search.
    short[] table = new short[(int) range + 1];
    for (int code = 0; code < distinct.length; code++) {
      table[(int) (distinct[code] - min)] = (short) code;
    }
    for (int i = 0; i < count; i++) {
      codes[i] = table[(int) (values[i] - min)];
    }
    return codes;
  }

  private static void readDictionary(ByteReader in, long[] into, int count) {
    long[] distinct = readDistinct(in);
    in.packed(into, count, width(distinct.length - 1));
    for (int i = 0; i < count; i++) {
      into[i] = distinct[(int) into[i]];
    }
  }

  /**
   * Writes deflated codes if they take fewer than {@code bits} bits. They suit repeating patterns,
   * such as the shapes of a trace's spans, and values that are mostly the same.
   */
  private static boolean writeDeflated(
      long[] distinct, long[] values, int count, long bits, DeflateCodec codec, ByteWriter out) {
    if (count < MIN_DEFLATED_VALUES) {
      return false;
    }
    long[] wideCodes = codes(distinct, values, count);
    byte[] codes = new byte[count];
    for (int i = 0; i < count; i++) {
      codes[i] = (byte) wideCodes[i];
    }
    byte[] deflated = codec.deflateCodes(codes);
    if (deflated.length * 8L + dictionaryBits(distinct) >= bits) {
      return false;
    }
    out.int8(DEFLATED_CODES);
    writeDistinct(distinct, out);
    out.varint(deflated.length);
    out.raw(deflated, 0, deflated.length);
    return true;
  }

  private static void readDeflatedCodes(ByteReader in, long[] into, int count, DeflateCodec codec) {
    long[] distinct = readDistinct(in);
    byte[] codes = codec.inflate(in.view(in.varint()), count);
    for (int i = 0; i < count; i++) {
      into[i] = distinct[codes[i] & 0xFF];
    }
  }

  static int width(long max) {
    return 64 - Long.numberOfLeadingZeros(max);
  }

  /** Frame-of-reference encoding: the difference of each value to the minimum. */
  private record Frame(long min, int width) {
    static Frame of(long[] values, int count) {
      if (count == 0) {
        return new Frame(0, 0);
      }
      long min = values[0];
      long max = values[0];
      for (int i = 1; i < count; i++) {
        min = Math.min(min, values[i]);
        max = Math.max(max, values[i]);
      }
      return new Frame(min, IntegerColumn.width(max - min));
    }

    void write(long[] values, int count, ByteWriter out) {
      out.zigzag(min);
      out.int8(width);
      long[] distances = new long[count];
      for (int i = 0; i < count; i++) {
        distances[i] = values[i] - min;
      }
      out.packed(distances, count, width);
    }

    static void read(ByteReader in, long[] into, int count) {
      long min = in.zigzag();
      in.packed(into, count, in.int8());
      for (int i = 0; i < count; i++) {
        into[i] += min;
      }
    }
  }
}
