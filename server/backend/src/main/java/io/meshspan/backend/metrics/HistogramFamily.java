package io.meshspan.backend.metrics;

import io.meshspan.backend.metrics.DurationHistogram.Example;
import io.meshspan.store.model.TraceId;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Converts histograms of durations to a metric with its own unit, buckets and exemplars. */
final class HistogramFamily {
  private final MetricMetadata metadata;
  private final double nanosPerUnit;
  private final double[] uppers;
  private final int[] shownBuckets;
  private final Function<Example, Labels> exemplarLabels;

  /**
   * @param counted the bounds of the histograms
   * @param shown the bounds of the metric, a subset of those of the histograms
   */
  HistogramFamily(
      MetricMetadata metadata,
      long nanosPerUnit,
      long[] counted,
      long[] shown,
      Function<Example, Labels> exemplarLabels) {
    this.metadata = metadata;
    this.nanosPerUnit = nanosPerUnit;
    this.uppers = new double[shown.length + 1];
    for (int i = 0; i < shown.length; i++) {
      uppers[i] = shown[i] / this.nanosPerUnit;
    }
    uppers[shown.length] = Double.POSITIVE_INFINITY;
    this.shownBuckets = new int[counted.length + 1];
    for (int i = 0; i < counted.length; i++) {
      int found = Arrays.binarySearch(shown, counted[i]);
      shownBuckets[i] = found < 0 ? -found - 1 : found;
    }
    shownBuckets[counted.length] = shown.length;
    this.exemplarLabels = exemplarLabels;
  }

  HistogramSnapshot snapshot(List<HistogramDataPointSnapshot> series) {
    return new HistogramSnapshot(metadata, series);
  }

  /** Converts one series. Exemplars of traces that have been dropped are omitted. */
  HistogramDataPointSnapshot series(
      Labels labels, DurationHistogram copy, Predicate<TraceId> isStored) {
    long[] counts = new long[uppers.length];
    Example[] newest = new Example[uppers.length];
    for (int i = 0; i < shownBuckets.length; i++) {
      if (copy.count(i) > 0) {
        int bucket = shownBuckets[i];
        counts[bucket] += copy.count(i);
        Example example = copy.example(i);
        if (newest[bucket] == null || newest[bucket].receivedMillis() <= example.receivedMillis()) {
          newest[bucket] = example;
        }
      }
    }
    return new HistogramDataPointSnapshot(
        ClassicHistogramBuckets.of(uppers, counts),
        copy.sumNanos() / nanosPerUnit,
        labels,
        exemplars(newest, isStored),
        0);
  }

  private Exemplars exemplars(Example[] newest, Predicate<TraceId> isStored) {
    List<Exemplar> exemplars = new ArrayList<>();
    for (Example example : newest) {
      Optional.ofNullable(example)
          .filter(each -> isStored.test(each.trace()))
          .ifPresent(
              each ->
                  exemplars.add(
                      new Exemplar(
                          each.durationNanos() / nanosPerUnit,
                          exemplarLabels.apply(each),
                          each.receivedMillis())));
    }
    return Exemplars.of(exemplars);
  }
}
