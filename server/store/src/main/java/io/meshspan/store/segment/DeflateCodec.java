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
final class Deflation implements AutoCloseable {
  private final Queue<Inflater> idle = new ConcurrentLinkedQueue<>();
  // By strategy, because changing it takes longer than deflating. Created on first use: readers
  // need none, and each takes 256 KiB.
  private final Map<Integer, Deflater> deflaters = new HashMap<>();
  private byte[] buffer = new byte[1 << 12];

  Deflation() {}

  byte[] deflate(byte[] raw) {
    return deflate(raw, Deflater.DEFAULT_STRATEGY);
  }

  /** Deflates codes. Noise is only Huffman-coded: chance matches would cost more than they save. */
  byte[] deflateCodes(byte[] raw) {
    byte[] withSequences = deflate(raw, Deflater.DEFAULT_STRATEGY);
    if (withSequences.length * 8L < entropyBits(raw)) {
      return withSequences;
    }
    byte[] without = deflate(raw, Deflater.HUFFMAN_ONLY);
    return without.length < withSequences.length ? without : withSequences;
  }

  /** The size of an optimal code for single bytes. */
  private static double entropyBits(byte[] raw) {
    int[] often = new int[256];
    for (byte each : raw) {
      often[each & 0xFF]++;
    }
    double bits = 0;
    for (int each : often) {
      bits += each == 0 ? 0 : each * Math.log((double) raw.length / each);
    }
    return bits / Math.log(2);
  }

  private byte[] deflate(byte[] raw, int strategy) {
    Deflater deflater = deflaters.computeIfAbsent(strategy, Deflation::deflater);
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
    Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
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
    Inflater polled = idle.poll();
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
      idle.add(inflater);
    }
  }

  @Override
  public void close() {
    deflaters.values().forEach(Deflater::end);
    deflaters.clear();
    for (Inflater inflater = idle.poll(); inflater != null; inflater = idle.poll()) {
      inflater.end();
    }
  }
}
