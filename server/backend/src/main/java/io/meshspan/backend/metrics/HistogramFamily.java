package io.meshspan.backend.metrics;

import io.meshspan.backend.metrics.ExemplarHistogram.ExemplarSpan;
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
  private final double[] upperBounds;
  private final int[] exportedBuckets;
  private final Function<ExemplarSpan, Labels> exemplarLabels;

  /**
   * @param counted the bounds of the histograms
   * @param exported the bounds of the metric, a subset of those of the histograms
   */
  HistogramFamily(
      MetricMetadata metadata,
      long nanosPerUnit,
      long[] counted,
      long[] exported,
      Function<ExemplarSpan, Labels> exemplarLabels) {
    this.metadata = metadata;
    this.nanosPerUnit = nanosPerUnit;
    this.upperBounds = new double[exported.length + 1];
    for (int i = 0; i < exported.length; i++) {
      upperBounds[i] = exported[i] / this.nanosPerUnit;
    }
    upperBounds[exported.length] = Double.POSITIVE_INFINITY;
    this.exportedBuckets = new int[counted.length + 1];
    for (int i = 0; i < counted.length; i++) {
      int found = Arrays.binarySearch(exported, counted[i]);
      exportedBuckets[i] = found < 0 ? -found - 1 : found;
    }
    exportedBuckets[counted.length] = exported.length;
    this.exemplarLabels = exemplarLabels;
  }

  HistogramSnapshot snapshot(List<HistogramDataPointSnapshot> series) {
    return new HistogramSnapshot(metadata, series);
  }

  /** Converts one series. Exemplars of traces that have been dropped are omitted. */
  HistogramDataPointSnapshot series(
      Labels labels, ExemplarHistogram copy, Predicate<TraceId> isStored) {
    long[] counts = new long[upperBounds.length];
    ExemplarSpan[] newest = new ExemplarSpan[upperBounds.length];
    for (int i = 0; i < exportedBuckets.length; i++) {
      if (copy.count(i) > 0) {
        int bucket = exportedBuckets[i];
        counts[bucket] += copy.count(i);
        ExemplarSpan exemplar = copy.exemplar(i);
        if (newest[bucket] == null
            || newest[bucket].receivedMillis() <= exemplar.receivedMillis()) {
          newest[bucket] = exemplar;
        }
      }
    }
    return new HistogramDataPointSnapshot(
        ClassicHistogramBuckets.of(upperBounds, counts),
        copy.sumNanos() / nanosPerUnit,
        labels,
        exemplars(newest, isStored),
        0);
  }

  private Exemplars exemplars(ExemplarSpan[] newest, Predicate<TraceId> isStored) {
    List<Exemplar> exemplars = new ArrayList<>();
    for (ExemplarSpan exemplar : newest) {
      Optional.ofNullable(exemplar)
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
