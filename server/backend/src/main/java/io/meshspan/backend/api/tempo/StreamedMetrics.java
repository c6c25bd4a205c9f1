package io.meshspan.backend.api.tempo;

import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.series.SeriesResult;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.MetricsEvaluator;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs a metrics query from the newest interval to the oldest, and reports completed intervals
 * about twice a second, as Tempo does. Reported values are final: clients may keep the first or the
 * last value of an interval.
 */
final class StreamedMetrics {
  private static final long REPORT_NANOS = Duration.ofMillis(500).toNanos();

  /** The first scan covers this fraction of the intervals, to measure how long they take. */
  private static final int FIRST_FRACTION = 16;

  private static final double MAX_GROWTH = 4;

  private final MetricsEvaluator evaluator;
  private final TimeGrid grid;
  private final Parts parts;
  private final LongSupplier nanoTime;
  private long reportedNanos;

  StreamedMetrics(MetricsEvaluator evaluator, TimeGrid grid, Parts parts, LongSupplier nanoTime) {
    this.evaluator = evaluator;
    this.grid = grid;
    this.parts = parts;
    this.nanoTime = nanoTime;
  }

  /** Receives completed intervals. */
  interface Parts {
    /**
     * Receives the intervals since the last call.
     *
     * @param part without series when no interval was completed
     */
    void accept(SeriesResult part, long inspectedTraces, long inspectedSpans);
  }

  /** Runs the query; false when the deadline was reached before all intervals were complete. */
  boolean run(QueryService queries, Deadline deadline) {
    int reported = grid.intervals(); // intervals from here on have been reported
    int done = grid.intervals(); // intervals from here on are complete
    int next = evaluator.isSplittable() ? Math.max(1, grid.intervals() / FIRST_FRACTION) : done;
    long intervalsNanos = nanoTime.getAsLong();
    reportedNanos = intervalsNanos;
    while (done > 0) {
      int from = Math.max(0, done - next);
      long start = nanoTime.getAsLong();
      if (!evaluator.evaluate(grid.range(from, done), queries, () -> hasTime(deadline))) {
        return false;
      }
      next = intervalsPerReport(done - from, nanoTime.getAsLong() - start);
      done = from;
      if (done > 0 && nanoTime.getAsLong() - intervalsNanos > REPORT_NANOS) {
        SeriesResult part = evaluator.result().within(grid.range(done, reported));
        deadline.pauseDuring(() -> report(part));
        intervalsNanos = reportedNanos;
        reported = done;
      }
    }
    return true;
  }

  private boolean hasTime(Deadline deadline) {
    if (nanoTime.getAsLong() - reportedNanos > REPORT_NANOS) {
      deadline.pauseDuring(() -> report(new SeriesResult(List.of(), false)));
    }
    return !deadline.isExpired();
  }

  /** The number of intervals to scan until the next report. */
  private int intervalsPerReport(int intervals, long nanos) {
    // Limited growth: a quiet hour may follow a busy one.
    double growth = Math.min(MAX_GROWTH, (double) REPORT_NANOS / Math.max(1, nanos));
    return (int) Math.max(1, Math.min(grid.intervals(), intervals * growth));
  }

  private void report(SeriesResult part) {
    parts.accept(part, evaluator.inspectedTraces(), evaluator.inspectedSpans());
    reportedNanos = nanoTime.getAsLong();
  }
}
