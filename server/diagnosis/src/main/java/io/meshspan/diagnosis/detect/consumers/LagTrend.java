package io.meshspan.diagnosis.detect.consumers;

import static io.meshspan.diagnosis.support.Times.SECOND;

import java.util.ArrayList;
import java.util.List;

/**
 * Whether the backlog of some partitions keeps growing. It is sampled only after commits, so that
 * it does not follow the sawtooth between them.
 */
final class LagTrend {
  /** Spans several commits, which are commonly 5 s apart. */
  private static final long PERIOD = 25 * SECOND;

  /** A single burst of records does not raise the backlog so many times in a row. */
  private static final int PERIODS = 4;

  private static final long USUAL_LAG = 10 * SECOND;

  /** A backlog grows if it gains at least this share of the arriving records. */
  private static final double MIN_GROWTH = 0.02;

  private record Sample(long at, long committed, long end, long nanos) {
    long backlog() {
      return end - committed;
    }
  }

  private final List<Sample> samples = new ArrayList<>();
  private long committed;
  private long keptUpAt;

  /** The lag when the backlog last did not grow, or its age was only estimated. */
  private long steadyLag;

  private boolean isFallingBehind;
  private boolean isShort;

  void add(List<PartitionProgress> partitions, long minLag, boolean isReported, long at) {
    Sample sample = sampleOf(partitions, at);
    long nanos = sample.nanos();
    if (nanos < USUAL_LAG) {
      keptUpAt = at - nanos;
    }
    if (sample.committed() < committed) {
      samples.clear(); // the offsets were reset
    }
    if (samples.isEmpty() || (sample.committed() > committed && at - last().at() >= PERIOD)) {
      if (samples.isEmpty()
          || sample.backlog() <= last().backlog()
          || partitions.stream().anyMatch(each -> each.lag().isEstimate())) {
        steadyLag = nanos;
      }
      samples.add(sample);
      if (samples.size() > PERIODS + 1) {
        samples.remove(0);
      }
      isFallingBehind =
          isFallingBehind
              ? last().backlog() > samples.get(0).backlog()
              : growsInEachPeriod() && (isReported || getsOlder(partitions));
    }
    committed = sample.committed();
    isShort = nanos < minLag;
    isFallingBehind &= !isShort;
  }

  private static Sample sampleOf(List<PartitionProgress> partitions, long at) {
    long committed = 0;
    long end = 0;
    long nanos = 0;
    for (PartitionProgress each : partitions) {
      committed += each.lag().committed();
      end += each.lag().end();
      nanos = Math.max(nanos, each.lag().nanos());
    }
    return new Sample(at, committed, end, nanos);
  }

  /**
   * With rising traffic, a fixed delay or rare commits also leave more and more records waiting.
   */
  private boolean getsOlder(List<PartitionProgress> partitions) {
    Sample first = samples.get(0);
    Sample last = last();
    // A long lag is interpolated, so a small rise of it shows nothing.
    double rise = (last.nanos() - first.nanos()) / (double) (last.at() - first.at());
    boolean isClear = last.nanos() > steadyLag / 4 * 5 || (percentRead() < 80 && rise > 0.1);
    return isClear
        && rise > MIN_GROWTH
        && partitions.stream()
            .anyMatch(each -> each.lag().nanos() > each.pace().longestWait(last.at()) / 4 * 5);
  }

  private boolean growsInEachPeriod() {
    for (int i = 1; i < samples.size(); i++) {
      long growth = samples.get(i).backlog() - samples.get(i - 1).backlog();
      if (growth <= Math.max(1, MIN_GROWTH * (samples.get(i).end() - samples.get(i - 1).end()))) {
        return false;
      }
    }
    return samples.size() > PERIODS;
  }

  boolean isFallingBehind() {
    return isFallingBehind;
  }

  /** Whether the lag is short, or the backlog has clearly shrunk over all periods. */
  boolean isCatchingUp() {
    Sample first = samples.get(0);
    return isShort
        || (samples.size() > PERIODS
            && first.backlog() - last().backlog() > MIN_GROWTH * (last().end() - first.end()));
  }

  long since() {
    return Math.max(keptUpAt, samples.get(0).at());
  }

  /**
   * The share of the arriving records that was read, in percent. The first period may be partly
   * healthy.
   */
  long percentRead() {
    Sample from = samples.get(last().backlog() > samples.get(1).backlog() ? 1 : 0);
    return (long) (100.0 * (last().committed() - from.committed()) / (last().end() - from.end()));
  }

  private Sample last() {
    return samples.get(samples.size() - 1);
  }
}
