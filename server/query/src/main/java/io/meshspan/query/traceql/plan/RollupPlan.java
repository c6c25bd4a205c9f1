package io.meshspan.query.traceql.plan;

import io.meshspan.query.series.Aggregation.Function;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.OfScope;
import io.meshspan.query.traceql.ast.MetricsExpression;
import io.meshspan.query.traceql.ast.MetricsFunction.Aggregated;
import io.meshspan.query.traceql.evaluate.MetricsAccumulator;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Evaluates a metrics function on the store's rollups, which have counts and durations by minute,
 * service, name, kind and status. Reads single spans only for exemplars.
 */
public final class RollupPlan {
  private static final OfScope SERVICE = new OfScope(Field.Scope.RESOURCE, "service.name");
  private static final Set<Field> SUPPORTED =
      Set.of(Intrinsic.NAME, Intrinsic.KIND, Intrinsic.STATUS, SERVICE);
  private static final long EXEMPLAR_TIME_NANOS = Duration.ofMillis(50).toNanos();

  /** Bounds the heap of a query, since all its sums are held at once. */
  private static final int MAX_SUMS = 400_000;

  private final Predicate<SpanRollup> test;
  private final boolean isOfService;
  private final MetricsAccumulator.OfNumbers into;
  private final ColumnScanPlan spans;
  private final Map<SeriesKey, Integer> groups = new HashMap<>();
  private long inspectedSpans;

  private RollupPlan(
      Predicate<SpanRollup> test,
      boolean isOfService,
      MetricsAccumulator.OfNumbers into,
      ColumnScanPlan spans) {
    this.test = test;
    this.isOfService = isOfService;
    this.into = into;
    this.spans = spans;
  }

  /**
   * Returns empty if the rollups do not suffice.
   *
   * @param spans the plan for single spans, for exemplars
   */
  public static Optional<RollupPlan> of(
      MetricsExpression.Metric metric,
      TimeGrid grid,
      MetricsAccumulator into,
      ColumnScanPlan spans) {
    return metric.function() instanceof Aggregated aggregated
            && isSupported(aggregated)
            && SUPPORTED.containsAll(aggregated.by())
            && isAlignedToMinutes(grid)
            && into instanceof MetricsAccumulator.OfNumbers numbers
        ? PredicatePushdown.exact(metric.pipeline())
            .flatMap(test -> test(test).map(sums -> of(test, sums, aggregated, numbers, spans)))
        : Optional.empty();
  }

  private static RollupPlan of(
      SpanPredicate test,
      Predicate<SpanRollup> ofSums,
      Aggregated aggregated,
      MetricsAccumulator.OfNumbers into,
      ColumnScanPlan spans) {
    boolean isOfService = aggregated.by().contains(SERVICE) || usesService(test);
    return new RollupPlan(ofSums, isOfService, into, spans);
  }

  private static boolean isSupported(Aggregated aggregated) {
    Function function = aggregated.function();
    boolean isOfDuration = aggregated.of().equals(Optional.of(Intrinsic.DURATION));
    return function.isCount()
        || (isOfDuration
            && (function.isBucketed()
                || function == Function.SUM_OVER_TIME
                || function == Function.AVG_OVER_TIME));
  }

  /**
   * Whether each minute lies in one interval. For a single interval, the store splits the minutes
   * at its ends.
   */
  private static boolean isAlignedToMinutes(TimeGrid grid) {
    return grid.intervals() == 1
        || (grid.startEpochNanos() % SpanRollup.MINUTE_NANOS == 0
            && grid.stepNanos() % SpanRollup.MINUTE_NANOS == 0);
  }

  private static Optional<Predicate<SpanRollup>> test(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return tests(all.of()).map(each -> sum -> each.stream().allMatch(one -> one.test(sum)));
    } else if (test instanceof SpanPredicate.Any any) {
      return tests(any.of()).map(each -> sum -> each.stream().anyMatch(one -> one.test(sum)));
    } else if (test instanceof SpanPredicate.OnName name) {
      return Optional.of(sum -> name.accepts().test(sum.name()));
    } else if (test instanceof SpanPredicate.OnKind kind) {
      return Optional.of(sum -> kind.accepted().contains(sum.kind()));
    } else if (test instanceof SpanPredicate.OnStatus status) {
      return Optional.of(sum -> status.accepted().contains(sum.status()));
    } else if (test instanceof SpanPredicate.OnAttribute attribute && isService(attribute)) {
      return Optional.of(
          sum -> attribute.accepts().test(new AttributeValue.StringValue(sum.service())));
    }
    return Optional.empty();
  }

  private static Optional<List<Predicate<SpanRollup>>> tests(List<SpanPredicate> all) {
    List<Predicate<SpanRollup>> tests = new ArrayList<>();
    for (SpanPredicate each : all) {
      Optional<Predicate<SpanRollup>> test = test(each);
      if (test.isEmpty()) {
        return Optional.empty();
      }
      tests.add(test.get());
    }
    return Optional.of(tests);
  }

  private static boolean isService(SpanPredicate.OnAttribute attribute) {
    return attribute.key().equals(SERVICE.name())
        && attribute.places().equals(Set.of(Place.RESOURCE));
  }

  private static boolean usesService(SpanPredicate test) {
    if (test instanceof SpanPredicate.All all) {
      return all.of().stream().anyMatch(RollupPlan::usesService);
    } else if (test instanceof SpanPredicate.Any any) {
      return any.of().stream().anyMatch(RollupPlan::usesService);
    }
    return test instanceof SpanPredicate.OnAttribute;
  }

  /**
   * Adds the spans of a part of the time range.
   *
   * @return false if the service name matters and a service has none, or one that is not text,
   *     which rollups do not distinguish; or if the sums are too many for the heap
   */
  public boolean evaluate(TimeRange part, SpanAccess source) {
    Optional<List<SpanRollup>> few = source.rollups(part, MAX_SUMS);
    if (few.isEmpty()) {
      return false;
    }
    List<SpanRollup> sums = few.get();
    if (isOfService && !sums.stream().allMatch(sum -> isUnambiguous(sum.service()))) {
      return false;
    }
    long firstMinute = Long.MAX_VALUE;
    long lastMinute = Long.MIN_VALUE;
    for (SpanRollup sum : sums) {
      if (test.test(sum)) {
        long end = (sum.epochMinute() + 1) * SpanRollup.MINUTE_NANOS;
        into.table().observe(group(sum), Math.min(end, part.endEpochNanos()), sum);
        firstMinute = Math.min(firstMinute, sum.epochMinute());
        lastMinute = Math.max(lastMinute, sum.epochMinute());
        inspectedSpans += sum.spans();
      }
    }
    if (firstMinute <= lastMinute) {
      long start = Math.max(part.startEpochNanos(), firstMinute * SpanRollup.MINUTE_NANOS + 1);
      long end = Math.min(part.endEpochNanos(), (lastMinute + 1) * SpanRollup.MINUTE_NANOS);
      long started = System.nanoTime();
      for (TimeRange slot : into.table().slotsToFill(new TimeRange(start, end))) {
        if (System.nanoTime() - started < EXEMPLAR_TIME_NANOS) {
          source.observe(spans.projection(slot), spans.exemplars());
        }
      }
    }
    return true;
  }

  private static boolean isUnambiguous(String service) {
    return !service.equals(Resource.UNKNOWN_SERVICE) && Character.isLetter(service.charAt(0));
  }

  private int group(SpanRollup sum) {
    SeriesKey make =
        new SeriesKey(
            sum.name(), sum.kind(), sum.status(), Resource.ofService(sum.service()), Scope.UNKNOWN);
    return groups.computeIfAbsent(make, any -> into.group(ColumnScanPlan.fieldsOf(any), 0));
  }

  public long inspectedSpans() {
    return inspectedSpans;
  }
}
