package io.meshspan.store.segment;

import io.meshspan.store.SpanCountObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Counts matching spans in segments, for one {@link io.meshspan.store.SpanStore#count}. A block
 * range within one step is answered from {@link ShapeCounts}. If the predicate needs more than
 * shapes and matches often, one block stands for its range, and in a long count for several. Not
 * thread-safe.
 */
public final class CountScan {
  /** So many blocks with matches are read first, so that a few matches have their exact starts. */
  private static final int EXACT_BLOCKS = 64;

  /** While recent block ranges have this many matches, the next one is estimated. */
  private static final int FREQUENT_MATCHES = 128;

  /** After each so many estimates, one stands for one more block range of its segment and step. */
  private static final int ESTIMATES_PER_STRIDE = 64;

  private final TimeRange range;
  private final SpanPredicate predicate;
  private final long stepNanos;
  private final SpanCountObserver observer;
  private final SplittableRandom random = new SplittableRandom(1);
  private long blocksWithMatches;
  private long recentMatches;
  private int estimates;
  private boolean isStopped;

  /** The matches in one block, which also stand for the blocks of its step up to a block range. */
  private record Estimate(long matches, TimeRange step, int lastRange) {}

  public CountScan(
      TimeRange range, SpanPredicate predicate, long stepNanos, SpanCountObserver observer) {
    this.range = range;
    this.predicate = predicate;
    this.stepNanos = stepNanos;
    this.observer = observer;
  }

  /** Counts the spans of a segment. */
  public Next run(Segment segment) {
    RowFilter filter =
        new RowFilter(
            segment, segment.tables(), range, predicate, CompiledPredicate.CompleteTraces.NONE);
    Optional<BitSet> shapes = filter.matchingShapes();
    long[] known =
        shapes
            .filter(any -> segment.isIntact())
            .flatMap(segment.shapeCounts()::sum)
            .orElse(new long[0]);
    Estimate estimate = new Estimate(0, range, -1);
    for (BlockRange run : BlockRange.of(segment.index(), range)) {
      List<BlockIndex.Entry> blocks = segment.index().entries().subList(run.from(), run.to());
      TimeRange step = stepOf(blocks.get(0).bounds());
      boolean mayGroup = blocksWithMatches >= EXACT_BLOCKS && run.isWithin(segment.index(), step);
      if (run.number() < known.length && (mayGroup || known[run.number()] == 0)) {
        spread(known[run.number()], blocks);
      } else if (mayGroup && shapes.isEmpty() && recentMatches >= FREQUENT_MATCHES) {
        if (run.number() > estimate.lastRange() || !step.equals(estimate.step())) {
          long matches =
              segment.corruptionDetector().get(() -> countOneOf(segment, filter, blocks));
          estimate = new Estimate(matches, step, run.number() + estimates++ / ESTIMATES_PER_STRIDE);
        }
        long spans = estimate.matches() * blocks.size();
        spread(spans, blocks);
        recentMatches = (7 * recentMatches + spans) / 8; // a single block varies much
      } else {
        recentMatches = 0;
        segment.corruptionDetector().run(() -> read(segment, filter, run));
      }
    }
    return isStopped ? Next.STOP : Next.CONTINUE;
  }

  /** The step in which a block begins, or else the nearest one. */
  private TimeRange stepOf(BlockBounds block) {
    long time =
        Math.min(range.endEpochNanos(), Math.max(range.startEpochNanos(), block.minStart()));
    long start = time - (time - range.startEpochNanos()) % stepNanos;
    return new TimeRange(start, start + Math.min(stepNanos - 1, range.endEpochNanos() - start));
  }

  private long countOneOf(Segment segment, RowFilter filter, List<BlockIndex.Entry> blocks) {
    int chosen = blocks.get(random.nextInt(blocks.size())).number();
    return segment
        .block(chosen, segment.tables())
        .map(block -> (long) filter.rows(block).cardinality())
        .orElse(0L);
  }

  private void spread(long spans, List<BlockIndex.Entry> blocks) {
    for (int i = 0; i < blocks.size(); i++) {
      report(
          endOf(blocks.get(i).bounds()),
          spans * (i + 1) / blocks.size() - spans * i / blocks.size());
    }
  }

  private void read(Segment segment, RowFilter filter, BlockRange run) {
    for (int number = run.from(); number < run.to() && !isStopped; number++) {
      if (filter.mayMatch(number)) {
        segment.block(number, segment.tables()).ifPresent(block -> read(block, filter.rows(block)));
      }
    }
  }

  private void read(Block block, BitSet rows) {
    recentMatches += rows.cardinality();
    if (rows.isEmpty()
        || (blocksWithMatches >= EXACT_BLOCKS && block.bounds().isWithin(stepOf(block.bounds())))) {
      report(endOf(block.bounds()), rows.cardinality());
      return;
    }
    blocksWithMatches++;
    long[] starts = block.starts();
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
      report(starts[row], 1);
    }
  }

  /** The start of a block's last trace, unless that began in an earlier block. */
  private static long endOf(BlockBounds block) {
    return Math.max(block.minStart(), block.lastTraceStart());
  }

  private void report(long epochNanos, long spans) {
    isStopped = isStopped || observer.accept(epochNanos, spans) == Next.STOP;
  }
}
