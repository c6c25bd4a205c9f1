package io.meshspan.query.series;

import io.meshspan.query.series.Series.Exemplar;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values of one group: a single row, or a row for each histogram bucket. */
final class SeriesGroup {
  /** The row of functions without buckets. */
  static final int ONLY = 0;

  private final List<AttributeValue> values;
  private final Map<Integer, IntervalValues> rows = new HashMap<>();
  private final Map<Integer, List<Exemplar>> exemplars = new HashMap<>();

  SeriesGroup(List<AttributeValue> values) {
    this.values = List.copyOf(values);
  }

  List<AttributeValue> values() {
    return values;
  }

  Map<Integer, IntervalValues> rows() {
    return rows;
  }

  void add(int row, Exemplar exemplar) {
    exemplars.computeIfAbsent(row, any -> new ArrayList<>()).add(exemplar);
  }

  Map<Integer, List<Exemplar>> exemplars() {
    return exemplars;
  }

  /** Returns the histogram of an interval. */
  double[] counts(int interval) {
    double[] counts = new double[QuantileHistogram.BUCKETS];
    rows.forEach((bucket, cells) -> counts[bucket] = cells.value(interval));
    return counts;
  }
}
