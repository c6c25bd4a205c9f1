package io.meshspan.store.segment;

import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.function.Predicate;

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

  /** Builds the filter once lookups without it have cost as much as building it. Thread-safe. */
  public static final class Lazy {
    /** Adding a part to the filter takes about as long as this many lookups. */
    private static final int LOOKUPS_PER_PART = 4;

    private final List<Segment> segments;
    private long lookupsLeft;
    private Predicate<TraceId> test = id -> true;

    public Lazy(List<Segment> segments) {
      this.segments = segments;
      this.lookupsLeft = LOOKUPS_PER_PART * segments.stream().mapToLong(Segment::parts).sum();
    }

    /**
     * Returns a test that passes every trace with several parts, and possibly others.
     *
     * @param lookups the number of segment lookups that the caller needs without the filter
     */
    public synchronized Predicate<TraceId> test(long lookups) {
      if (lookupsLeft >= 0 && lookups > lookupsLeft) {
        test = of(segments)::mayContain;
      }
      lookupsLeft -= lookups;
      return test;
    }
  }

  private static SplitTraces of(List<Segment> segments) {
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
  private boolean mayContain(TraceId id) {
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
