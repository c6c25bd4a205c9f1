package io.meshspan.query.heatmap;

import io.meshspan.model.Json;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.StoreWarning;
import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Counts of spans by their start and the logarithm of their duration.
 *
 * @param start of the first step; a multiple of the step, so that a live view does not jitter
 * @param cells those that have spans, by step and bucket
 * @param estimatedUpToNanos present if the store sampled: the counts of longer durations are exact
 * @param isPartial whether the time limit was reached, so that spans are missing
 */
public record Heatmap(
    MatchingSpans.Subset spans,
    @Json.UnixNano long start,
    long stepNanos,
    int steps,
    long spanCount,
    long errorCount,
    List<Cell> cells,
    OptionalLong estimatedUpToNanos,
    boolean isPartial) {
  /** A remote store sends this many single spans in a fraction of a second. */
  private static final long MAX_EXACT_OUTLIERS = 50_000;

  /**
   * The spans of one step and duration bucket.
   *
   * @param bucket see {@link SpanRollup#bucket}
   */
  public record Cell(int step, int bucket, long spanCount, long errorCount) {}

  /**
   * Counts spans. A range without an end shrinks to the spans that it has.
   *
   * @param maxSteps the range is at most this many steps long, and may touch one more
   */
  public static Heatmap of(MatchingSpans all, int maxSteps) {
    MatchingSpans spans = all.range().endEpochNanos() == Long.MAX_VALUE ? shrunk(all) : all;
    CellCounts counts = new CellCounts(spans.range(), maxSteps);
    boolean isComplete =
        spans.readWithCodes(
            Optional.of(SpanGrouping.ofHistograms(counts.start(), counts.stepNanos())),
            counts::add);
    OptionalLong estimatedUpTo = OptionalLong.empty();
    if (isSampled(spans)) {
      // A sample misses rare outliers, which are what a heatmap is read for.
      long limit = counts.removeSlowest(MAX_EXACT_OUTLIERS);
      isComplete &=
          spans
              .having(SpanPredicate.OnDuration.between(limit + 1, Long.MAX_VALUE))
              .readWithCodes(Optional.empty(), counts::add);
      estimatedUpTo = limit < 0 ? estimatedUpTo : OptionalLong.of(limit);
    }
    List<Cell> cells = counts.cells();
    return new Heatmap(
        spans.subset(),
        counts.start(),
        counts.stepNanos(),
        counts.steps(),
        cells.stream().mapToLong(Cell::spanCount).sum(),
        cells.stream().mapToLong(Cell::errorCount).sum(),
        cells,
        estimatedUpTo,
        !isComplete);
  }

  private static boolean isSampled(MatchingSpans spans) {
    return spans.queries().warnings().list().stream()
        .anyMatch(warning -> warning.kind() == StoreWarning.Kind.SAMPLED);
  }

  private static MatchingSpans shrunk(MatchingSpans all) {
    LongSummaryStatistics starts = new LongSummaryStatistics();
    boolean isComplete = all.observe(span -> starts.accept(span.startEpochNanos()));
    return isComplete && starts.getCount() > 0
        ? all.within(new TimeRange(starts.getMin(), starts.getMax()))
        : all;
  }
}
