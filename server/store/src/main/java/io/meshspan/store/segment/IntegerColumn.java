package io.meshspan.store.segment;

import io.meshspan.store.bytes.ByteReader;
import io.meshspan.store.bytes.ByteWriter;
import io.meshspan.store.bytes.LongSet;
import java.util.Arrays;

/**
 * Encodes a column of integers in the shortest of several forms; the package's page describes them.
 */
final class IntegerColumn {
  private static final int SAME = 0;
  private static final int FRAME = 1;
  private static final int DIFFERENCES = 2;
  private static final int MAGNITUDES = 3;
  private static final int DICTIONARY = 4;
  private static final int DEFLATED_CODES = 5;

  /**
   * Needs another column and is decoded by {@link Block}; see {@link StringToNumberCorrelation}.
   */
  static final int CORRELATED = 6;

  private static final int UNSIGNED_MAGNITUDES = 7;

  private static final int MAX_DISTINCT = 512;
  private static final int MIN_DEFLATED = 96;

  private IntegerColumn() {}

  static void write(long[] values, int count, Deflation deflation, ByteWriter out) {
    if (count == 0) {
      return;
    }
    Frame frame = Frame.of(values, count);
    if (frame.width == 0) {
      out.int8(SAME);
      out.zigzag(frame.least);
      return;
    }
    long[] differences = differences(values, count);
    Frame ofDifferences = Frame.of(differences, count - 1);
    long[] distinct = distinct(values, count);
    int codeWidth = 64 - Long.numberOfLeadingZeros(Math.max(0, distinct.length - 1));
    long asFrame = (long) frame.width * count;
    long asDifferences = (long) ofDifferences.width * (count - 1);
    long asMagnitudes = magnitudeBits(values, count);
    long asDictionary =
        distinct.length == 0 ? Long.MAX_VALUE : codeWidth * (long) count + dictionaryBits(distinct);
    long best = Math.min(Math.min(asFrame, asDifferences), Math.min(asMagnitudes, asDictionary));
    if (distinct.length > 2
        && distinct.length <= 256
        && writeDeflated(distinct, values, count, best - best / 8, deflation, out)) {
      return;
    }
    if (best == asFrame) {
      out.int8(FRAME);
      frame.write(values, count, out);
    } else if (best == asDifferences) {
      out.int8(DIFFERENCES);
      out.zigzag(values[0]);
      ofDifferences.write(differences, count - 1, out);
    } else if (best == asMagnitudes) {
      out.int8(frame.least < 0 ? MAGNITUDES : UNSIGNED_MAGNITUDES);
      writeMagnitudes(unsigned(values, count), count, deflation, out);
    } else {
      out.int8(DICTIONARY);
      writeDistinct(distinct, out);
      out.packed(codes(distinct, values, count), count, codeWidth);
    }
  }

  static long[] read(ByteReader in, int count, Deflation deflation) {
    long[] values = new long[count];
    if (count == 0) {
      return values;
    }
    int form = in.int8();
    switch (form) {
      case SAME -> Arrays.fill(values, in.zigzag());
      case FRAME -> Frame.read(in, values, count);
      case DIFFERENCES -> readDifferences(in, values, count);
      case MAGNITUDES -> {
        readMagnitudes(in, values, count, deflation);
        for (int i = 0; i < count; i++) {
          values[i] = (values[i] >>> 1) ^ -(values[i] & 1);
        }
      }
      case UNSIGNED_MAGNITUDES -> readMagnitudes(in, values, count, deflation);
      case DICTIONARY -> readDictionary(in, values, count);
      case DEFLATED_CODES -> readDeflatedCodes(in, values, count, deflation);
      default -> throw new IllegalArgumentException("unknown form of integers " + form);
    }
    return values;
  }

  private static long[] differences(long[] values, int count) {
    long[] differences = new long[count];
    for (int i = 1; i < count; i++) {
      differences[i - 1] = values[i] - values[i - 1];
    }
    return differences;
  }

  private static void readDifferences(ByteReader in, long[] into, int count) {
    long value = in.zigzag();
    long[] differences = new long[count];
    Frame.read(in, differences, count - 1);
    into[0] = value;
    for (int i = 1; i < count; i++) {
      value += differences[i - 1];
      into[i] = value;
    }
  }

  /** The estimated size of the magnitude form. */
  static long magnitudeBits(long[] values, int count) {
    int[] often = new int[65];
    long bits = 0;
    for (long each : unsigned(values, count)) {
      int length = width(each);
      often[length]++;
      bits += Math.max(0, length - 1);
    }
    // The code for the lengths, and its table.
    double ofLengths = 160;
    for (int each : often) {
      ofLengths += each == 0 ? 0 : each * Math.log((double) count / each) / Math.log(2);
    }
    return bits + (long) ofLengths;
  }

  /** Zigzag-encoded if any value is negative. */
  private static long[] unsigned(long[] values, int count) {
    long[] unsigned = Arrays.copyOf(values, count);
    if (Frame.of(values, count).least < 0) {
      for (int i = 0; i < count; i++) {
        unsigned[i] = (values[i] << 1) ^ (values[i] >> 63);
      }
    }
    return unsigned;
  }

  // For values of very different magnitudes: the bit length of each, then its bits without the
  // highest, which is always 1.
  private static void writeMagnitudes(
      long[] values, int count, Deflation deflation, ByteWriter out) {
    long[] lengths = new long[count];
    BitPackedArray bits = new BitPackedArray();
    for (int i = 0; i < count; i++) {
      int length = width(values[i]);
      lengths[i] = length;
      bits.add(values[i], Math.max(0, length - 1));
    }
    writeLengths(lengths, count, deflation, out);
    bits.writeTo(out);
  }

  // Without the magnitude form, which would recurse forever.
  private static void writeLengths(long[] lengths, int count, Deflation deflation, ByteWriter out) {
    Frame frame = Frame.of(lengths, count);
    long[] distinct = distinct(lengths, count);
    long asFrame = (long) frame.width * count;
    if (distinct.length == 0 || !writeDeflated(distinct, lengths, count, asFrame, deflation, out)) {
      out.int8(FRAME);
      frame.write(lengths, count, out);
    }
  }

  private static void readMagnitudes(ByteReader in, long[] into, int count, Deflation deflation) {
    switch (in.int8()) {
      case FRAME -> Frame.read(in, into, count);
      case DEFLATED_CODES -> readDeflatedCodes(in, into, count, deflation);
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
  private static long[] distinct(long[] values, int count) {
    LongSet distinct = new LongSet();
    int max = Math.min(MAX_DISTINCT, count / 2);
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
    for (int i = 0; i < count; i++) {
      codes[i] = Arrays.binarySearch(distinct, values[i]);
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
   * Writes deflated codes if they take fewer bits than this. They suit patterns, such as the shapes
   * of a trace's spans, and values that are mostly the same.
   */
  private static boolean writeDeflated(
      long[] distinct, long[] values, int count, long bits, Deflation deflation, ByteWriter out) {
    if (count < MIN_DEFLATED) {
      return false;
    }
    byte[] codes = new byte[count];
    for (int i = 0; i < count; i++) {
      codes[i] = (byte) Arrays.binarySearch(distinct, values[i]);
    }
    byte[] deflated = deflation.deflateCodes(codes);
    if (deflated.length * 8L + dictionaryBits(distinct) >= bits) {
      return false;
    }
    out.int8(DEFLATED_CODES);
    writeDistinct(distinct, out);
    out.varint(deflated.length);
    out.raw(deflated, 0, deflated.length);
    return true;
  }

  private static void readDeflatedCodes(
      ByteReader in, long[] into, int count, Deflation deflation) {
    long[] distinct = readDistinct(in);
    byte[] codes = deflation.inflate(in.view(in.varint()), count);
    for (int i = 0; i < count; i++) {
      into[i] = distinct[codes[i] & 0xFF];
    }
  }

  static int width(long most) {
    return 64 - Long.numberOfLeadingZeros(most);
  }

  /** Frame-of-reference encoding: the difference of each value to the least one. */
  private record Frame(long least, int width) {
    static Frame of(long[] values, int count) {
      if (count == 0) {
        return new Frame(0, 0);
      }
      long least = values[0];
      long most = values[0];
      for (int i = 1; i < count; i++) {
        least = Math.min(least, values[i]);
        most = Math.max(most, values[i]);
      }
      return new Frame(least, IntegerColumn.width(most - least));
    }

    void write(long[] values, int count, ByteWriter out) {
      out.zigzag(least);
      out.int8(width);
      long[] distances = new long[count];
      for (int i = 0; i < count; i++) {
        distances[i] = values[i] - least;
      }
      out.packed(distances, count, width);
    }

    static void read(ByteReader in, long[] into, int count) {
      long least = in.zigzag();
      in.packed(into, count, in.int8());
      for (int i = 0; i < count; i++) {
        into[i] += least;
      }
    }
  }
}
