package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;

/**
 * The trace id index of a segment. It lists the part numbers sorted by a hash of the trace id. The
 * hashes are not stored but recomputed from the ids.
 */
final class TracePartIndex {
  /** Together with a part's number, a hash fits in a long. */
  static final int HASH_BITS = 38;

  static final int MAX_PARTS = 1 << 24;

  /**
   * Padding after the packed part numbers, so that a four-byte read at any entry stays in bounds.
   */
  static final int PADDING_BYTES = 4;

  private static final int ID_BYTES = 16;
  private static final int MAX_INTERPOLATIONS = 6;

  private final ByteBuffer ids;
  private final int count;
  private final ByteBuffer order;
  private final int width;
  private final TraceIdBloomFilter filter;

  TracePartIndex(ByteBuffer ids, ByteBuffer order) {
    this.ids = ids;
    this.count = ids.limit() / ID_BYTES;
    this.order = order;
    this.width = order.get(0);
    int filterAt = Math.toIntExact(1 + (((long) count * width + 7) >>> 3) + PADDING_BYTES);
    this.filter = new TraceIdBloomFilter(order.slice(filterAt, order.limit() - filterAt));
  }

  /** Throws a runtime exception unless it has this many parts, and all can be read. */
  void check(int parts) {
    if (count != parts) {
      throw new IllegalArgumentException(count + " trace ids for " + parts + " parts");
    }
    for (int i = 0; i < count; i++) {
      Objects.checkIndex(partAt(i), count);
      var unused = idOf(i);
    }
  }

  /** A 64-bit hash whose high bits are uniform, whichever half of the id is random. */
  static long hash(long high, long low) {
    long mixed = (high ^ low * 0x9E3779B97F4A7C15L) * 0xC2B2AE3D27D4EB4FL;
    mixed ^= mixed >>> 32;
    return mixed * 0x9E3779B97F4A7C15L;
  }

  TraceId idOf(int part) {
    return new TraceId(ids.getLong(part * ID_BYTES), ids.getLong(part * ID_BYTES + 8));
  }

  /** The part numbers of a trace, ascending. */
  List<Integer> of(TraceId id) {
    long fullHash = hash(id.high(), id.low());
    if (!filter.mayContain(fullHash)) {
      return List.of();
    }
    long hash = fullHash >>> (64 - HASH_BITS);
    List<Integer> parts = null;
    int index = firstAtLeast(hash, count, this::hashAt);
    for (; index < count && hashAt(index) == hash; index++) {
      int part = partAt(index);
      if (idOf(part).equals(id)) {
        parts = parts == null ? new ArrayList<>(2) : parts;
        parts.add(part);
      }
    }
    return parts == null ? List.of() : parts;
  }

  private int partAt(int index) {
    long bit = (long) index * width;
    int four = Integer.reverseBytes(order.getInt(1 + (int) (bit >>> 3)));
    return four >>> (bit & 7) & ((1 << width) - 1);
  }

  private long hashAt(int index) {
    int at = partAt(index) * ID_BYTES;
    return hash(ids.getLong(at), ids.getLong(at + 8)) >>> (64 - HASH_BITS);
  }

  /**
   * Returns the index of the first hash that is at least {@code hash}, or {@code count}. Starts
   * with interpolation search, and falls back to binary search for skewed or adversarial ids.
   *
   * @param hashAt ascending
   */
  static int firstAtLeast(long hash, int count, IntToLongFunction hashAt) {
    int from = 0;
    int to = count;
    long lowHash = 0;
    long highHash = 1L << HASH_BITS;
    for (int steps = 0; from < to; steps++) {
      int at = (from + to) >>> 1;
      if (steps < MAX_INTERPOLATIONS && hash >= lowHash && hash < highHash) {
        at = from + (int) ((hash - lowHash) * (to - from) / (highHash - lowHash));
      }
      long probed = hashAt.applyAsLong(at);
      if (probed < hash) {
        from = at + 1;
        lowHash = probed;
      } else {
        to = at;
        highHash = probed;
      }
    }
    return from;
  }
}
