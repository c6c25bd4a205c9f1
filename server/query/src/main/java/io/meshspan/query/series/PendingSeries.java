package io.meshspan.query.series;

import io.meshspan.query.series.Series.Exemplar;
import io.meshspan.query.series.Series.Sample;
import io.meshspan.store.model.Attribute;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleUnaryOperator;

/** A series that can still be transformed. Intervals without a value are NaN. */
final class PendingSeries {
  private static final long MAX_TRUNCATED_NANOS = 999_999;

  private final List<Attribute> labels;
  private final double[] values;
  private final List<Exemplar> exemplars;

  PendingSeries(List<Attribute> labels, double[] values, List<Exemplar> exemplars) {
    this.labels = labels;
    this.values = values;
    this.exemplars = exemplars;
  }

  List<Attribute> labels() {
    return labels;
  }

  double value(int interval) {
    return values[interval];
  }

  List<Exemplar> exemplars() {
    return exemplars;
  }

  int intervals() {
    return values.length;
  }

  /** Applies a function to all values and exemplars. */
  PendingSeries map(DoubleUnaryOperator change) {
    List<Exemplar> changed =
        exemplars.stream()
            .map(
                each ->
                    new Exemplar(
                        each.labels(), change.applyAsDouble(each.value()), each.epochMillis()))
            .toList();
    return new PendingSeries(labels, Arrays.stream(values).map(change).toArray(), changed);
  }

  /** Returns empty if there are no values. */
  Optional<Series> toSeries(TimeGrid grid) {
    List<Sample> samples = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      if (!Double.isNaN(values[i])) {
        samples.add(new Sample(grid.epochMillis(i), values[i]));
      }
    }
    if (samples.isEmpty()) {
      return Optional.empty();
    }
    List<Exemplar> remaining = new ArrayList<>();
    for (Exemplar each : exemplars) {
      int interval = intervalOf(each, grid);
      if (interval != TimeGrid.NONE && !Double.isNaN(values[interval])) {
        double value = Double.isNaN(each.value()) ? values[interval] : each.value();
        remaining.add(new Exemplar(each.labels(), value, each.epochMillis()));
      }
    }
    remaining.sort(Comparator.comparingLong(Exemplar::epochMillis));
    return Optional.of(new Series(labels, samples, remaining));
  }

  // Times in milliseconds are rounded down, possibly to before the first interval.
  private static int intervalOf(Exemplar exemplar, TimeGrid grid) {
    long nanos = TimeUnit.MILLISECONDS.toNanos(exemplar.epochMillis());
    int interval = grid.intervalOf(nanos);
    return interval == TimeGrid.NONE ? grid.intervalOf(nanos + MAX_TRUNCATED_NANOS) : interval;
  }
}
