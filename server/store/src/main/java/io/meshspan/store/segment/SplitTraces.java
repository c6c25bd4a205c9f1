package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;

/**
 * A Bloom filter of the traces that have several parts in a set of segments. It is built in one
 * pass over all trace ids, with a second filter for the ids seen so far.
 */
public final class SplitTraces {
  /** 32 MB. With more than 25 million traces, false positives increase. */
  private static final int MAX_WORDS = 1 << 22;

  private final long[] seenAgain;

  private SplitTraces(long[] seenAgain) {
    this.seenAgain = seenAgain;
  }

  public static SplitTraces of(List<Segment> segments) {
    long parts = segments.stream().mapToLong(Segment::parts).sum();
    long[] seen = new long[(int) Math.min(MAX_WORDS, parts / TraceIdBloomFilter.IDS_PER_WORD + 1)];
    long[] seenAgain = new long[seen.length / 4 + 1];
    for (Segment segment : segments) {
      for (int part = 0; part < segment.parts(); part++) {
        long hash = hash(segment.traceId(part));
        add(contains(seen, hash) ? seenAgain : seen, hash);
      }
    }
    return new SplitTraces(seenAgain);
  }

  /** False if the segments have at most one part of this trace. */
  public boolean mayContain(TraceId id) {
    return contains(seenAgain, hash(id));
  }

  private static long hash(TraceId id) {
    return TracePartIndex.hash(id.high(), id.low());
  }

  private static void add(long[] filter, long hash) {
    filter[TraceIdBloomFilter.word(hash, filter.length)] |= TraceIdBloomFilter.bits(hash);
  }

  private static boolean contains(long[] filter, long hash) {
    long bits = TraceIdBloomFilter.bits(hash);
    return (filter[TraceIdBloomFilter.word(hash, filter.length)] & bits) == bits;
  }
}
