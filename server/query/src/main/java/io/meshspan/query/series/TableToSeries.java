package io.meshspan.query.series;

import io.meshspan.query.series.Aggregation.Function;
import io.meshspan.query.series.Series.Exemplar;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Converts the groups of a table to labelled series. */
final class TableToSeries {
  private final Aggregation aggregation;
  private final List<String> names;
  private final TimeGrid grid;

  TableToSeries(Aggregation aggregation, List<String> names, TimeGrid grid) {
    this.aggregation = aggregation;
    this.names = names;
    this.grid = grid;
  }

  List<PendingSeries> of(List<SeriesGroup> groups) {
    if (aggregation.function() == Function.QUANTILE_OVER_TIME) {
      return quantiles(groups);
    }
    List<PendingSeries> lines = new ArrayList<>();
    for (SeriesGroup group : groups) {
      group.rows().forEach((row, cells) -> lines.add(line(group, row, values(cells))));
    }
    return lines;
  }

  private double[] values(IntervalValues cells) {
    return switch (aggregation.function()) {
      case RATE -> cells.times(1 / grid.stepSeconds());
      case COUNT_OVER_TIME, HISTOGRAM_OVER_TIME -> cells.times(1);
      default -> cells.dividedBy(aggregation.unit());
    };
  }

  private PendingSeries line(SeriesGroup group, int row, double[] values) {
    List<Attribute> labels = labels(group);
    if (aggregation.function() == Function.HISTOGRAM_OVER_TIME) {
      labels.add(doubleLabel("__bucket", QuantileHistogram.upperBound(row) / aggregation.unit()));
    } else if (labels.isEmpty()) {
      labels.add(
          names.isEmpty()
              ? Attribute.of("__name__", aggregation.function().text())
              : Attribute.of(names.get(0), "nil"));
    }
    return new PendingSeries(labels, values, group.exemplars().getOrDefault(row, List.of()));
  }

  /** Missing values have no label. */
  private List<Attribute> labels(SeriesGroup group) {
    List<Attribute> labels = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      AttributeValue value = group.values().get(i);
      if (!(value instanceof AttributeValue.EmptyValue)) {
        labels.add(new Attribute(names.get(i), value));
      }
    }
    return labels;
  }

  private static Attribute doubleLabel(String name, double value) {
    return new Attribute(name, new AttributeValue.DoubleValue(value));
  }

  private List<PendingSeries> quantiles(List<SeriesGroup> groups) {
    List<Double> quantiles = aggregation.quantiles();
    List<Double> overall = overall(groups);
    List<PendingSeries> lines = new ArrayList<>();
    for (SeriesGroup group : groups) {
      if (group.rows().isEmpty()) {
        continue;
      }
      for (int q = 0; q < quantiles.size(); q++) {
        double[] values = new double[grid.intervals()];
        for (int i = 0; i < values.length; i++) {
          values[i] = QuantileHistogram.of(quantiles.get(q), group.counts(i)) / aggregation.unit();
        }
        List<Attribute> labels = labels(group);
        labels.add(doubleLabel("p", quantiles.get(q)));
        int line = q;
        List<Exemplar> exemplars =
            group.exemplars().values().stream()
                .flatMap(List::stream)
                .filter(each -> nearest(each.value(), overall) == line)
                .toList();
        lines.add(new PendingSeries(labels, values, exemplars));
      }
    }
    return lines;
  }

  /** The quantiles over all groups and intervals. */
  private List<Double> overall(Collection<SeriesGroup> groups) {
    double[] all = new double[QuantileHistogram.BUCKETS];
    for (SeriesGroup group : groups) {
      for (int i = 0; i < grid.intervals(); i++) {
        double[] counts = group.counts(i);
        for (int bucket = 0; bucket < all.length; bucket++) {
          all[bucket] += counts[bucket];
        }
      }
    }
    return aggregation.quantiles().stream()
        .map(quantile -> QuantileHistogram.of(quantile, all) / aggregation.unit())
        .toList();
  }

  /** Each exemplar belongs to the series of the nearest quantile. */
  private static int nearest(double value, List<Double> to) {
    int nearest = 0;
    for (int i = 1; i < to.size(); i++) {
      if (Math.abs(value - to.get(i)) < Math.abs(value - to.get(nearest))) {
        nearest = i;
      }
    }
    return nearest;
  }
}
