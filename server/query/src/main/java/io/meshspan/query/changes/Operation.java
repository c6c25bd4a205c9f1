package io.meshspan.query.changes;

import io.meshspan.model.requests.SpanOutcome;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The spans of a service with one name, kind and subject, summed for each node and step. */
final class Operation {
  /** A node with fewer spans in its baseline is judged by those of all nodes. */
  private static final int MIN_OWN_BASELINE = 20;

  /** A span is slow above this quantile of the baseline, and this multiple of its median. */
  static final double SLOW_QUANTILE = 0.95;

  private static final double SLOW_FACTOR = 1.5;

  /** A thread may wait this long for a CPU on a healthy host. */
  private static final double MIN_DELAY_NANOS = 4e6;

  /**
   * Identifies an operation.
   *
   * @param subject the server that it calls, or the peer that it is about; may be ""
   */
  record Key(MeshId mesh, String service, String name, SpanKind kind, String subject) {}

  /** The sums of each step. */
  static final class Series {
    final float[] spans;
    private final float[] failed;
    private final float[] rejected;
    final float[] slow;
    final float[] seconds;

    /** The durations of the baseline, by {@link SpanRollup#bucket}. */
    private final float[] durations = new float[Long.SIZE];

    private int slowAbove = -1;

    Series(int steps) {
      spans = new float[steps];
      failed = new float[steps];
      rejected = new float[steps];
      slow = new float[steps];
      seconds = new float[steps];
    }

    private void add(Series other) {
      for (int i = 0; i < spans.length; i++) {
        spans[i] += other.spans[i];
        failed[i] += other.failed[i];
        rejected[i] += other.rejected[i];
        slow[i] += other.slow[i];
        seconds[i] += other.seconds[i];
      }
      for (int i = 0; i < durations.length; i++) {
        durations[i] += other.durations[i];
      }
    }

    float[] errors(SpanOutcome outcome) {
      return outcome == SpanOutcome.FAILURE ? failed : rejected;
    }

    private double baselineSpans() {
      return new Stretch(0, durations.length).sum(durations);
    }

    /** In nanoseconds, interpolated within its bucket; infinite without a baseline. */
    double quantile(double share) {
      double rank = share * baselineSpans();
      for (int bucket = 0; bucket < durations.length; rank -= durations[bucket++]) {
        if (durations[bucket] > 0 && rank <= durations[bucket]) {
          return Math.pow(2, bucket - 1 + rank / durations[bucket]);
        }
      }
      return Double.POSITIVE_INFINITY;
    }
  }

  final Key key;
  final Map<Node, Series> nodes = new LinkedHashMap<>();
  private final int steps;
  private Series commonBaseline;

  Operation(Key key, int steps) {
    this.key = key;
    this.steps = steps;
  }

  /** Adds a group of spans with similar durations. The whole baseline must come first. */
  void add(Series series, SpanCursor spans, int step, SpanOutcome outcome, Window window) {
    float count = (float) spans.count();
    series.spans[step] += count;
    series.seconds[step] += (float) (spans.totalNanos() / 1e9);
    if (outcome != SpanOutcome.SUCCESS) {
      series.errors(outcome)[step] += count;
    } else if (step >= window.first) {
      series.slow[step] += isSlow(series, spans.durationNanos()) ? count : 0;
    } else if (window.isBaseline(spans.startEpochNanos())) {
      series.durations[SpanRollup.bucket(spans.durationNanos())] += count;
    }
  }

  /** False without a baseline. */
  boolean isSlow(Series series, long nanos) {
    if (series.slowAbove < 0) {
      Series usual = baselineOf(series);
      double median = usual.quantile(0.5);
      double limit = Math.max(SLOW_FACTOR * median, median + MIN_DELAY_NANOS);
      series.slowAbove = SpanRollup.bucket((long) Math.max(limit, usual.quantile(SLOW_QUANTILE)));
    }
    return SpanRollup.bucket(nanos) > series.slowAbove;
  }

  private Series baselineOf(Series series) {
    if (series.baselineSpans() >= MIN_OWN_BASELINE) {
      return series;
    } else if (commonBaseline == null) {
      commonBaseline = sum(nodes.keySet());
    }
    return commonBaseline;
  }

  Series sum(Collection<Node> of) {
    if (of.size() == 1) {
      return nodes.get(of.iterator().next());
    }
    Series sum = new Series(steps);
    of.forEach(each -> sum.add(nodes.get(each)));
    return sum;
  }
}
