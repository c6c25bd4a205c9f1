package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;

/**
 * Finds the parts of traces in a segment. Their numbers are ordered by a hash of the trace id; the
 * hashes are computed from the ids.
 */
final class TracePartIndex {
  /** Together with a part's number, a hash fits in a long. */
  static final int HASH_BITS = 38;

  static final int MAX_PARTS = 1 << 24;

  /** Follow the order, so that four bytes can be read at any of its places. */
  static final int PADDING_BYTES = 4;

  private static final int ID_BYTES = 16;
  private static final int MAX_GUESSES = 6;

  private final ByteBuffer ids;
  private final int count;
  private final ByteBuffer order;
  private final int width;
  private final TraceIdFilter filter;

  TracePartIndex(ByteBuffer ids, ByteBuffer order) {
    this.ids = ids;
    this.count = ids.limit() / ID_BYTES;
    this.order = order;
    this.width = order.get(0);
    int filterAt = Math.toIntExact(1 + (((long) count * width + 7) >>> 3) + PADDING_BYTES);
    this.filter = new TraceIdFilter(order.slice(filterAt, order.limit() - filterAt));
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

  /** 64 bits; the highest ones are the most evenly spread, whichever part of the ids is random. */
  static long hash(long high, long low) {
    long mixed = (high ^ low * 0x9E3779B97F4A7C15L) * 0xC2B2AE3D27D4EB4FL;
    mixed ^= mixed >>> 32;
    return mixed * 0x9E3779B97F4A7C15L;
  }

  TraceId idOf(int part) {
    return new TraceId(ids.getLong(part * ID_BYTES), ids.getLong(part * ID_BYTES + 8));
  }

  /** The parts of a trace, ascending. */
  List<Integer> of(TraceId id) {
    long fullHash = hash(id.high(), id.low());
    if (!filter.mayContain(fullHash)) {
      return List.of();
    }
    long hash = fullHash >>> (64 - HASH_BITS);
    List<Integer> parts = null;
    int place = firstAtLeast(hash, count, this::hashAt);
    for (; place < count && hashAt(place) == hash; place++) {
      int part = partAt(place);
      if (idOf(part).equals(id)) {
        parts = parts == null ? new ArrayList<>(2) : parts;
        parts.add(part);
      }
    }
    return parts == null ? List.of() : parts;
  }

  private int partAt(int place) {
    long bit = (long) place * width;
    int four = Integer.reverseBytes(order.getInt(1 + (int) (bit >>> 3)));
    return four >>> (bit & 7) & ((1 << width) - 1);
  }

  private long hashAt(int place) {
    int at = partAt(place) * ID_BYTES;
    return hash(ids.getLong(at), ids.getLong(at + 8)) >>> (64 - HASH_BITS);
  }

  /**
   * The place of the first hash that is not less than this one, or their count. Interpolation
   * search finds evenly spread hashes; ids that were chosen to defeat it are found by binary
   * search.
   *
   * @param hashAt ascending
   */
  static int firstAtLeast(long hash, int count, IntToLongFunction hashAt) {
    int from = 0;
    int to = count;
    long least = 0;
    long most = 1L << HASH_BITS;
    for (int guesses = 0; from < to; guesses++) {
      int at = (from + to) >>> 1;
      if (guesses < MAX_GUESSES && hash >= least && hash < most) {
        at = from + (int) ((hash - least) * (to - from) / (most - least));
      }
      long there = hashAt.applyAsLong(at);
      if (there < hash) {
        from = at + 1;
        least = there;
      } else {
        to = at;
        most = there;
      }
    }
    return from;
  }
}
