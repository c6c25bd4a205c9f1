package io.meshspan.query.series;

import io.meshspan.query.series.Series.Exemplar;
import io.meshspan.query.series.SeriesStage.Extreme;
import io.meshspan.query.series.SeriesStage.Filtered;
import io.meshspan.query.series.SeriesStage.Ranked;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/** Series that can still be transformed. Immutable. */
public final class SeriesSet {
  private final List<PendingSeries> lines;
  private final TimeGrid grid;
  private final boolean isPartial;

  SeriesSet(List<PendingSeries> lines, TimeGrid grid, boolean isPartial) {
    this.lines = lines;
    this.grid = grid;
    this.isPartial = isPartial;
  }

  /** Applies the stages in this order. */
  public SeriesSet apply(List<SeriesStage> stages) {
    List<PendingSeries> remaining = lines;
    for (SeriesStage stage : stages) {
      remaining =
          stage instanceof Ranked ranking
              ? rank(ranking, remaining)
              : filter((Filtered) stage, remaining);
    }
    return new SeriesSet(remaining, grid, isPartial);
  }

  /**
   * Combines each series with the one that has the same labels, apart from {@code __name__}. A
   * series without labels matches all others. Series without a match are omitted.
   */
  public SeriesSet combine(Arithmetic arithmetic, SeriesSet right) {
    return new SeriesSet(
        new SeriesMatcher(arithmetic, lines, right.lines).combine(),
        grid,
        isPartial || right.isPartial);
  }

  /** Combines each value with a constant on the right. */
  public SeriesSet combine(Arithmetic arithmetic, double right) {
    return each(number -> arithmetic.of(number, right));
  }

  /** Combines each value with a constant on the left. */
  public SeriesSet combine(double left, Arithmetic arithmetic) {
    return each(number -> arithmetic.of(left, number));
  }

  private SeriesSet each(DoubleUnaryOperator change) {
    return new SeriesSet(lines.stream().map(line -> line.map(change)).toList(), grid, isPartial);
  }

  public SeriesResult result() {
    List<Series> series =
        lines.stream()
            .map(line -> line.toSeries(grid))
            .flatMap(Optional::stream)
            .sorted(Comparator.comparing(Series::labels, LabelComparator.INSTANCE))
            .toList();
    return new SeriesResult(series, isPartial);
  }

  private static List<PendingSeries> filter(Filtered filter, List<PendingSeries> lines) {
    List<PendingSeries> remaining = new ArrayList<>();
    for (PendingSeries line : lines) {
      double[] values = noValues(line);
      for (int i = 0; i < values.length; i++) {
        if (filter.comparison().holds(line.value(i), filter.than())) {
          values[i] = line.value(i);
        }
      }
      List<Exemplar> exemplars =
          line.exemplars().stream()
              .filter(each -> !Double.isNaN(each.value()))
              .filter(each -> filter.comparison().holds(each.value(), filter.than()))
              .toList();
      remaining.add(new PendingSeries(line.labels(), values, exemplars));
    }
    return remaining;
  }

  private static double[] noValues(PendingSeries line) {
    double[] values = new double[line.intervals()];
    Arrays.fill(values, Double.NaN);
    return values;
  }

  private static List<PendingSeries> rank(Ranked ranking, List<PendingSeries> lines) {
    List<PendingSeries> nonEmpty =
        new ArrayList<>(lines.stream().filter(SeriesSet::hasValues).toList());
    if (nonEmpty.size() <= ranking.limit()) {
      return nonEmpty;
    }
    nonEmpty.sort(SeriesSet::compareTied);
    List<double[]> values = nonEmpty.stream().map(SeriesSet::noValues).toList();
    for (int i = 0; i < nonEmpty.get(0).intervals(); i++) {
      for (int line : best(ranking, nonEmpty, i)) {
        values.get(line)[i] = nonEmpty.get(line).value(i);
      }
    }
    List<PendingSeries> remaining = new ArrayList<>();
    for (int k = 0; k < nonEmpty.size(); k++) {
      remaining.add(
          new PendingSeries(nonEmpty.get(k).labels(), values.get(k), nonEmpty.get(k).exemplars()));
    }
    return remaining;
  }

  /** Returns indices of series. Ties are resolved by index. */
  private static int[] best(Ranked ranking, List<PendingSeries> lines, int interval) {
    Comparator<Integer> order =
        Comparator.<Integer>comparingDouble(line -> lines.get(line).value(interval))
            .thenComparing(Comparator.naturalOrder());
    return IntStream.range(0, lines.size())
        .filter(line -> !Double.isNaN(lines.get(line).value(interval)))
        .boxed()
        .sorted(ranking.extreme() == Extreme.TOP ? order.reversed() : order)
        .limit(ranking.limit())
        .mapToInt(Integer::intValue)
        .toArray();
  }

  private static boolean hasValues(PendingSeries line) {
    for (int i = 0; i < line.intervals(); i++) {
      if (!Double.isNaN(line.value(i))) {
        return true;
      }
    }
    return false;
  }

  // Breaks ties: the series whose labels come first alphabetically ranks higher.
  private static int compareTied(PendingSeries left, PendingSeries right) {
    for (int i = 0; i < Math.min(left.labels().size(), right.labels().size()); i++) {
      Attribute a = left.labels().get(i);
      Attribute b = right.labels().get(i);
      int order = text(b.value()).compareTo(text(a.value()));
      order = order == 0 ? b.key().compareTo(a.key()) : order;
      order = order == 0 ? Double.compare(number(a.value()), number(b.value())) : order;
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(right.labels().size(), left.labels().size());
  }

  private static String text(AttributeValue value) {
    return value instanceof AttributeValue.StringValue text ? text.value() : "";
  }

  private static double number(AttributeValue value) {
    if (value instanceof AttributeValue.LongValue longValue) {
      return longValue.value();
    }
    return value instanceof AttributeValue.DoubleValue doubleValue ? doubleValue.value() : 0;
  }
}
