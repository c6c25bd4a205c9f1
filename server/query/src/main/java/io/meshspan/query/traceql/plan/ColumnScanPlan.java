package io.meshspan.query.traceql.plan;

import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.query.series.Aggregation;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.OfScope;
import io.meshspan.query.traceql.ast.MetricsExpression;
import io.meshspan.query.traceql.ast.MetricsFunction.Aggregated;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.query.traceql.evaluate.FieldResolver;
import io.meshspan.query.traceql.evaluate.MetricsAccumulator;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanGrouping;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanBuilder;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates a metrics function on the store's columns, without creating traces. Supports a single
 * filter, and fields of the span, its resource and its scope.
 */
public final class ColumnScanPlan implements SpanObserver {
  private static final TraceId NO_TRACE = new TraceId(0, 1);
  private static final int MAX_CACHED_KEYS = 100_000;
  private static final int MAX_CACHED_VALUES = 256;

  private final SpanPredicate predicate;
  private final List<String> keys;
  private final Optional<Field> of;
  private final Aggregation.Function function;
  private final List<Integer> groupKeys;
  private final int numberKey;
  private final boolean needsSeries;
  private final TimeGrid grid;
  private final MetricsAccumulator.OfNumbers accumulator;

  // Series keys are usually the same objects. Equal ones belong to the same group as well.
  private final Map<SeriesKey, Groups> groups = new HashMap<>();
  private final IdentityHashMap<SeriesKey, Groups> groupsOfObjects = new IdentityHashMap<>();
  private TraceId lastExemplar = NO_TRACE;
  private long inspectedSpans;

  private ColumnScanPlan(
      SpanPredicate predicate,
      Aggregated aggregated,
      TimeGrid grid,
      MetricsAccumulator.OfNumbers accumulator) {
    this.of = aggregated.of();
    this.function = aggregated.function();
    this.grid = grid;
    this.accumulator = accumulator;
    this.predicate = predicate;
    this.keys =
        Stream.concat(aggregated.by().stream(), of.stream())
            .filter(ColumnScanPlan::isSpanAttribute)
            .map(field -> ((OfScope) field).name())
            .distinct()
            .toList();
    this.needsSeries =
        Stream.concat(aggregated.by().stream(), of.stream())
            .anyMatch(ColumnScanPlan::mayBeInSeries);
    this.numberKey =
        of.filter(ColumnScanPlan::isSpanAttribute)
            .map(field -> keys.indexOf(((OfScope) field).name()))
            .orElse(-1);
    this.groupKeys =
        aggregated.by().stream()
            .filter(ColumnScanPlan::isSpanAttribute)
            .map(field -> keys.indexOf(((OfScope) field).name()))
            .distinct()
            .toList();
  }

  /** Returns empty if whole traces are needed. */
  public static Optional<ColumnScanPlan> of(
      MetricsExpression.Metric metric, TimeGrid grid, MetricsAccumulator accumulator) {
    return metric.function() instanceof Aggregated aggregated
            && aggregated.of().map(ColumnScanPlan::isNumber).orElse(true)
            && aggregated.by().stream().allMatch(ColumnScanPlan::isGroupable)
            && accumulator instanceof MetricsAccumulator.OfNumbers numbers
        ? PredicatePushdown.exact(metric.pipeline())
            .map(predicate -> new ColumnScanPlan(predicate, aggregated, grid, numbers))
        : Optional.empty();
  }

  private static boolean isNumber(Field field) {
    return field == Intrinsic.DURATION || (field instanceof OfScope && isInColumns(field));
  }

  /** Whether the store's columns contain the field. */
  public static boolean isInColumns(Field field) {
    if (field instanceof OfScope attribute) {
      return isSpanAttribute(field)
          ? !RenamedAttributes.hasOther(attribute.name())
          : attribute.scope() == Field.Scope.RESOURCE
              || attribute.scope() == Field.Scope.INSTRUMENTATION;
    }
    return field == Intrinsic.NAME
        || field == Intrinsic.KIND
        || field == Intrinsic.STATUS
        || field == Intrinsic.DURATION
        || field == Intrinsic.INSTRUMENTATION_NAME
        || field == Intrinsic.INSTRUMENTATION_VERSION;
  }

  /** Whether spans with the same series key and span attributes have the same value. */
  private static boolean isGroupable(Field field) {
    return isInColumns(field) && field != Intrinsic.DURATION;
  }

  /** Whether the field can be a span attribute. */
  public static boolean isSpanAttribute(Field field) {
    return field instanceof OfScope attribute
        && (attribute.scope() == Field.Scope.SPAN || attribute.scope() == Field.Scope.ANY);
  }

  /** Whether the field's value may come from the series key, as that of an unscoped one does. */
  private static boolean mayBeInSeries(Field field) {
    return field instanceof OfScope attribute
        ? attribute.scope() != Field.Scope.SPAN
        : field != Intrinsic.DURATION;
  }

  /** The columns to read for a part of the time range. */
  public SpanProjection projection(TimeRange part) {
    return new SpanProjection(part, predicate, keys);
  }

  /** Which spans the store may sum up without changing the result. */
  public SpanGrouping grouping() {
    return new SpanGrouping(
        grid.range().startEpochNanos(),
        grid.stepNanos(),
        needsSeries,
        function.isBucketed() && isOfDuration());
  }

  private boolean isOfDuration() {
    return of.isPresent() && of.get() == Intrinsic.DURATION;
  }

  public long inspectedSpans() {
    return inspectedSpans;
  }

  @Override
  public Next accept(SpanCursor span) {
    inspectedSpans += span.count();
    if (grid.contains(span.startEpochNanos())) {
      accumulator.table().observe(group(span), span.startEpochNanos(), number(span), span.count());
      if (accumulator.wantsExemplarAt(span.startEpochNanos())) {
        offer(span);
      }
    }
    return Next.CONTINUE;
  }

  /** Returns an observer that accepts exemplars of two traces and counts nothing. */
  SpanObserver exemplars() {
    int[] offered = new int[1];
    return span -> {
      offered[0] += offer(span) ? 1 : 0;
      return offered[0] < 2 ? Next.CONTINUE : Next.STOP;
    };
  }

  /** Offers a span as an exemplar, unless the last one has the same trace. */
  private boolean offer(SpanCursor span) {
    TraceId id = span.traceId();
    boolean isAnother = !id.equals(lastExemplar);
    if (isAnother) {
      lastExemplar = id;
      exemplar(toSpan(id, span));
    }
    return isAnother;
  }

  /** The value that gives the same result for each span that the cursor stands for. */
  private double number(SpanCursor span) {
    if (of.isEmpty()) {
      return Double.NaN;
    }
    if (of.get() instanceof OfScope attribute) {
      return accumulator.number(value(attribute, span));
    }
    return switch (function) {
      case MIN_OVER_TIME -> (double) span.minNanos();
      case SUM_OVER_TIME, AVG_OVER_TIME -> span.totalNanos() / (double) span.count();
      default -> (double) span.durationNanos();
    };
  }

  private Value value(OfScope attribute, SpanCursor span) {
    SeriesKey key = span.series();
    return switch (attribute.scope()) {
      case RESOURCE -> FieldResolver.in(key.resource().attributes(), attribute.name());
      case INSTRUMENTATION -> FieldResolver.in(key.scope().attributes(), attribute.name());
      default -> {
        Value own =
            span.attribute(numberKey).map(FieldResolver::value).orElseGet(Value.NilValue::new);
        boolean isElsewhere = own instanceof Value.NilValue && attribute.scope() == Field.Scope.ANY;
        yield isElsewhere ? FieldResolver.in(key.resource().attributes(), attribute.name()) : own;
      }
    };
  }

  private int group(SpanCursor span) {
    SeriesKey key = span.series();
    Groups group = groupsOfObjects.get(key);
    if (group == null) {
      group = groups.computeIfAbsent(key, any -> new Groups());
      if (groupsOfObjects.size() < MAX_CACHED_KEYS) {
        groupsOfObjects.put(key, group);
      }
    }
    return group.of(span);
  }

  /** The groups for spans with the same series key, by their attribute values. */
  private final class Groups {
    private final Map<List<Optional<AttributeValue>>, Integer> byValues = new HashMap<>(1);
    // Within a block of the store, equal values are usually the same object.
    private final IdentityHashMap<Optional<AttributeValue>, Integer> byObject =
        new IdentityHashMap<>(1);
    private int only = -1;

    int of(SpanCursor span) {
      if (groupKeys.isEmpty()) {
        only = only < 0 ? create(span) : only;
        return only;
      }
      return groupKeys.size() == 1
          ? ofSingle(span.attribute(groupKeys.get(0)), span)
          : of(groupKeys.stream().map(span::attribute).toList(), span);
    }

    private int ofSingle(Optional<AttributeValue> value, SpanCursor span) {
      Integer group = byObject.get(value);
      if (group == null) {
        group = of(List.of(value), span);
        if (byObject.size() == MAX_CACHED_VALUES) {
          byObject.clear();
        }
        byObject.put(value, group);
      }
      return group;
    }

    private int of(List<Optional<AttributeValue>> values, SpanCursor span) {
      Integer group = byValues.get(values);
      if (group == null) {
        group = create(span);
        if (group >= 0) { // omitted groups are not cached, since there can be one for each span
          byValues.put(values, group);
        }
      }
      return group;
    }

    private int create(SpanCursor span) {
      return accumulator.group(fields(toSpan(NO_TRACE, span)), 0);
    }
  }

  private void exemplar(Span span) {
    String id = FieldResolver.withoutZeros(span.traceId().hex());
    TraceTree index = new TraceTree(new Trace(span.traceId(), List.of(span)));
    accumulator.addExemplar(
        index, new FieldResolver(index), 0, List.of(Attribute.of("trace:id", id)));
  }

  /** The fields that all spans with this series key share. */
  public static FieldResolver fieldsOf(SeriesKey key) {
    return fields(builder(NO_TRACE, key).times(1, 1).build());
  }

  private static FieldResolver fields(Span span) {
    return new FieldResolver(new TraceTree(new Trace(span.traceId(), List.of(span))));
  }

  /** Creates a span with the fields that a query can refer to. */
  private Span toSpan(TraceId trace, SpanCursor span) {
    SeriesKey key = span.series();
    List<Attribute> attributes = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      String name = keys.get(i);
      span.attribute(i).ifPresent(value -> attributes.add(new Attribute(name, value)));
    }
    return builder(trace, key)
        .times(span.startEpochNanos(), span.startEpochNanos() + span.durationNanos())
        .attributes(attributes)
        .build();
  }

  private static SpanBuilder builder(TraceId trace, SeriesKey key) {
    return Span.builder(trace, new SpanId(1), key.name())
        .kind(key.kind())
        .status(new Status(key.status(), ""))
        .resource(key.resource())
        .scope(key.scope());
  }
}
