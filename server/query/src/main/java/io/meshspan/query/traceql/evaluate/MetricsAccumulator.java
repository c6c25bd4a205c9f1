package io.meshspan.query.traceql.evaluate;

import io.meshspan.query.series.Aggregation;
import io.meshspan.query.series.AttributeComparison;
import io.meshspan.query.series.AttributeComparison.Side;
import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.SeriesSet;
import io.meshspan.query.series.SeriesTable;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.MetricsFunction;
import io.meshspan.query.traceql.ast.MetricsFunction.Aggregated;
import io.meshspan.query.traceql.ast.MetricsFunction.Compared;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the spans of a metrics function. */
public sealed interface MetricsAccumulator {
  static MetricsAccumulator of(MetricsFunction first, TimeGrid grid, SeriesLimits limits) {
    return first instanceof Aggregated aggregated
        ? new OfNumbers(aggregated, grid, limits)
        : new OfAttributes((Compared) first, grid, limits);
  }

  void observe(TraceTree trace, FieldResolver fields, int i);

  boolean wantsExemplarAt(long epochNanos);

  void addExemplar(TraceTree trace, FieldResolver fields, int i, List<Attribute> labels);

  SeriesSet series();

  /** Aggregates numbers in a {@link SeriesTable}. */
  final class OfNumbers implements MetricsAccumulator {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Optional<Field> of;
    private final List<Field> by;
    private final boolean isBucketed;
    private final SeriesTable table;

    private OfNumbers(Aggregated aggregated, TimeGrid grid, SeriesLimits limits) {
      this.of = aggregated.of();
      this.by = aggregated.by();
      this.isBucketed = aggregated.function().isBucketed();
      boolean isDuration = of.isPresent() && of.get().isDuration();
      Aggregation measure =
          new Aggregation(
              aggregated.function(), isDuration ? NANOS_PER_SECOND : 1, aggregated.quantiles());
      this.table = new SeriesTable(measure, by.stream().map(Field::text).toList(), grid, limits);
    }

    @Override
    public void observe(TraceTree trace, FieldResolver fields, int i) {
      table.observe(group(fields, i), trace.span(i).startEpochNanos(), number(fields, i));
    }

    /** The table, to which plans can add directly. */
    public SeriesTable table() {
      return table;
    }

    public int group(FieldResolver fields, int i) {
      List<AttributeValue> values = new ArrayList<>(by.size());
      for (Field field : by) {
        values.add(ValueFormat.of(field, fields.of(field, i)));
      }
      return table.group(values);
    }

    private double number(FieldResolver fields, int i) {
      return of.isEmpty() ? Double.NaN : number(fields.of(of.get(), i));
    }

    /** Returns NaN if the value is not a number. */
    public double number(Value several) {
      Value value = several.first();
      // Buckets are only defined for integers.
      boolean isNumber = isBucketed ? value instanceof Value.IntValue : value.isNumber();
      return isNumber ? value.number() : Double.NaN;
    }

    @Override
    public boolean wantsExemplarAt(long epochNanos) {
      return table.wantsExemplarAt(epochNanos);
    }

    @Override
    public void addExemplar(TraceTree trace, FieldResolver fields, int i, List<Attribute> labels) {
      List<Attribute> all = new ArrayList<>(labels);
      for (Field field : by) {
        AttributeValue value = ValueFormat.of(field, fields.of(field, i));
        if (!(value instanceof AttributeValue.EmptyValue)) {
          all.add(new Attribute(field.text(), value));
        }
      }
      long start = trace.span(i).startEpochNanos();
      table.addExemplar(group(fields, i), start, number(fields, i), all);
    }

    @Override
    public SeriesSet series() {
      return table.series();
    }
  }

  /** Compares attributes in an {@link AttributeComparison}. */
  final class OfAttributes implements MetricsAccumulator {
    private final Compared compared;
    private final AttributeComparison comparison;

    private OfAttributes(Compared compared, TimeGrid grid, SeriesLimits limits) {
      this.compared = compared;
      this.comparison = new AttributeComparison(compared.top(), grid, limits);
    }

    @Override
    public void observe(TraceTree trace, FieldResolver fields, int i) {
      comparison.observe(
          side(trace, fields, i),
          trace.span(i).startEpochNanos(),
          SpanAttributes.of(trace, fields, i));
    }

    private Side side(TraceTree trace, FieldResolver fields, int i) {
      long start = trace.span(i).startEpochNanos();
      boolean isInTime =
          compared.endEpochNanos() == 0
              || (start > compared.startEpochNanos() && start <= compared.endEpochNanos());
      return isInTime && new ExpressionEvaluator(fields).isTrue(compared.selection(), i)
          ? Side.SELECTION
          : Side.BASELINE;
    }

    @Override
    public boolean wantsExemplarAt(long epochNanos) {
      return comparison.wantsExemplarAt(epochNanos);
    }

    @Override
    public void addExemplar(TraceTree trace, FieldResolver fields, int i, List<Attribute> labels) {
      comparison.addExemplar(
          side(trace, fields, i),
          trace.span(i).startEpochNanos(),
          labels,
          SpanAttributes.of(trace, fields, i));
    }

    @Override
    public SeriesSet series() {
      return comparison.series();
    }
  }
}
