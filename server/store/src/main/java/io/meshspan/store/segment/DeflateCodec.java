package io.meshspan.store.segment;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Raw Deflate. Inflating is thread-safe, deflating is not. */
final class DeflateCodec implements AutoCloseable {
  /** Faster than the default of 6, for less than 1 % more bytes. */
  private static final int LEVEL = 4;

  /** Shared, since each holds native memory, and a store may have thousands of segments. */
  private static final Queue<Inflater> IDLE = new ConcurrentLinkedQueue<>();

  // One per strategy, because switching the strategy takes longer than deflating. Created lazily:
  // each takes 256 KiB, and readers need none.
  private final Map<Integer, Deflater> deflaters = new HashMap<>();
  private byte[] buffer = new byte[1 << 12];

  DeflateCodec() {}

  byte[] deflate(byte[] raw) {
    return deflate(raw, Deflater.DEFAULT_STRATEGY);
  }

  /**
   * Deflates dictionary codes. Random-looking input is only Huffman-coded, because accidental
   * matches cost more than they save.
   */
  byte[] deflateCodes(byte[] raw) {
    byte[] withMatches = deflate(raw, Deflater.DEFAULT_STRATEGY);
    if (withMatches.length * 8L < entropyBits(raw)) {
      return withMatches;
    }
    byte[] huffmanOnly = deflate(raw, Deflater.HUFFMAN_ONLY);
    return huffmanOnly.length < withMatches.length ? huffmanOnly : withMatches;
  }

  /** The order-0 entropy of the bytes, in bits. */
  private static double entropyBits(byte[] raw) {
    int[] histogram = new int[256];
    for (byte each : raw) {
      histogram[each & 0xFF]++;
    }
    double bits = 0;
    for (int each : histogram) {
      bits += each == 0 ? 0 : each * Math.log((double) raw.length / each);
    }
    return bits / Math.log(2);
  }

  private byte[] deflate(byte[] raw, int strategy) {
    Deflater deflater = deflaters.computeIfAbsent(strategy, DeflateCodec::deflater);
    deflater.reset();
    deflater.setInput(raw);
    deflater.finish();
    int size = 0;
    while (!deflater.finished()) {
      if (size == buffer.length) {
        buffer = Arrays.copyOf(buffer, buffer.length * 2);
      }
      size += deflater.deflate(buffer, size, buffer.length - size);
    }
    return Arrays.copyOf(buffer, size);
  }

  private static Deflater deflater(int strategy) {
    Deflater deflater = new Deflater(LEVEL, true);
    deflater.setStrategy(strategy);
    return deflater;
  }

  /** Inflates data of a known length. */
  byte[] inflate(ByteBuffer deflated, int length) {
    // Deflate's maximum compression ratio is about 1,000.
    if (length < 0 || length > 1_100L * (deflated.remaining() + 1)) {
      throw new IllegalArgumentException(
          length + " bytes cannot be deflated to " + deflated.remaining());
    }
    Inflater polled = IDLE.poll();
    Inflater inflater = polled == null ? new Inflater(true) : polled;
    try {
      inflater.setInput(deflated);
      byte[] raw = new byte[length];
      int size = 0;
      while (size < length) {
        int count = inflater.inflate(raw, size, length - size);
        if (count == 0) {
          throw new IllegalArgumentException("deflated data ends too early");
        }
        size += count;
      }
      return raw;
    } catch (DataFormatException e) {
      throw new IllegalArgumentException("deflated data is damaged", e);
    } finally {
      inflater.reset();
      IDLE.add(inflater);
    }
  }

  @Override
  public void close() {
    deflaters.values().forEach(Deflater::end);
    deflaters.clear();
  }
}
