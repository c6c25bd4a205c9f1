package io.meshspan.query.traceql;

import io.meshspan.query.series.SeriesLimits;
import io.meshspan.query.series.SeriesResult;
import io.meshspan.query.series.SeriesSet;
import io.meshspan.query.series.TimeGrid;
import io.meshspan.query.traceql.ast.MetricsExpression;
import io.meshspan.query.traceql.ast.MetricsExpression.Combined;
import io.meshspan.query.traceql.ast.MetricsExpression.Constant;
import io.meshspan.query.traceql.ast.MetricsExpression.Metric;
import io.meshspan.query.traceql.ast.MetricsExpression.Staged;
import io.meshspan.query.traceql.evaluate.FieldResolver;
import io.meshspan.query.traceql.evaluate.MetricsAccumulator;
import io.meshspan.query.traceql.evaluate.PipelineEvaluator;
import io.meshspan.query.traceql.evaluate.SpanGroup;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.query.traceql.plan.ColumnScanPlan;
import io.meshspan.query.traceql.plan.PredicatePushdown;
import io.meshspan.query.traceql.plan.RollupPlan;
import io.meshspan.query.traceql.plan.SpanAccess;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Evaluates a metrics query. Traces can be passed in any order, once each. The result can be read
 * at any time.
 *
 * <p>Not thread-safe.
 */
public final class MetricsEvaluator implements TraceVisitor {
  private static final int SPANS_BETWEEN_CHECKS = 4_096;

  private final MetricsExpression expression;
  private final TimeGrid grid;
  private final Map<Metric, MetricsAccumulator> accumulators = new LinkedHashMap<>();
  private final List<ColumnScanPlan> columnPlans = new ArrayList<>();
  private final Map<ColumnScanPlan, RollupPlan> rollupPlans = new HashMap<>();
  private long inspectedTraces;
  private long inspectedSpans;

  MetricsEvaluator(MetricsExpression expression, TimeGrid grid, SeriesLimits limits) {
    this.expression = expression;
    this.grid = grid;
    Set<Metric> counted = new LinkedHashSet<>();
    collect(expression, counted);
    // The exemplars are divided between the functions, at least one each.
    int exemplarsEach = (limits.exemplars() + counted.size() - 1) / counted.size();
    for (Metric each : counted) {
      accumulators.put(
          each,
          MetricsAccumulator.of(
              each.function(), grid, new SeriesLimits(limits.series(), exemplarsEach)));
    }
    accumulators.forEach(
        (of, into) ->
            ColumnScanPlan.of(of, grid, into).ifPresent(columnPlan -> add(of, into, columnPlan)));
  }

  private void add(Metric of, MetricsAccumulator into, ColumnScanPlan columnPlan) {
    columnPlans.add(columnPlan);
    RollupPlan.of(of, grid, into, columnPlan).ifPresent(each -> rollupPlans.put(columnPlan, each));
  }

  private static void collect(MetricsExpression from, Set<Metric> to) {
    if (from instanceof Metric metric) {
      to.add(metric);
    } else if (from instanceof Staged staged) {
      collect(staged.of(), to);
    } else if (from instanceof Combined combined) {
      collect(combined.left(), to);
      collect(combined.right(), to);
    }
  }

  /**
   * Reads a part of the time range: rollups if they suffice, else single spans, else whole traces.
   *
   * @return false if it was stopped
   */
  public boolean evaluate(TimeRange part, SpanAccess source, BooleanSupplier isActive) {
    boolean[] isStopped = new boolean[1];
    BooleanSupplier isRunningNow =
        () -> {
          isStopped[0] = !isActive.getAsBoolean();
          return !isStopped[0];
        };
    if (columnPlans.size() < accumulators.size()) {
      source.scan(
          part,
          requiredPredicate(),
          TraceVisitor.asLongAs(
              isRunningNow,
              trace -> {
                visit(trace, part);
                return isRunningNow.getAsBoolean() ? Next.CONTINUE : Next.STOP;
              }));
      return !isStopped[0];
    }
    for (ColumnScanPlan each : columnPlans) {
      boolean isRunning = isRunningNow.getAsBoolean();
      if (isRunning
          && !(rollupPlans.containsKey(each) && rollupPlans.get(each).evaluate(part, source))) {
        source.sum(each.projection(part), each.grouping(), asLongAs(isRunningNow, each));
      }
    }
    return !isStopped[0];
  }

  /**
   * Whether the time range can be read in parts with the same result. Conditions on traces may need
   * spans outside of a part.
   */
  public boolean isSplittable() {
    boolean areComparisons =
        accumulators.values().stream().anyMatch(MetricsAccumulator.OfAttributes.class::isInstance);
    return !areComparisons
        && (columnPlans.size() == accumulators.size()
            || requiredPredicate().equals(SpanPredicate.anything()));
  }

  private static SpanObserver asLongAs(BooleanSupplier isActive, ColumnScanPlan each) {
    long[] calls = {0};
    return SpanObserver.asLongAs(
        isActive,
        span -> {
          each.accept(span);
          boolean isTimeToCheck = calls[0]++ % SPANS_BETWEEN_CHECKS == 0;
          return isTimeToCheck && !isActive.getAsBoolean() ? Next.STOP : Next.CONTINUE;
        });
  }

  /** The predicate that at least one span of a relevant trace satisfies. */
  private SpanPredicate requiredPredicate() {
    List<SpanPredicate> all =
        accumulators.keySet().stream().map(each -> PredicatePushdown.of(each.pipeline())).toList();
    return all.contains(SpanPredicate.anything())
        ? SpanPredicate.anything()
        : new SpanPredicate.Any(all);
  }

  @Override
  public Next visit(Trace trace) {
    visit(trace, grid.range());
    return Next.CONTINUE;
  }

  private void visit(Trace trace, TimeRange part) {
    boolean isNew = true;
    boolean isInPart = false;
    for (Span span : trace.spans()) {
      long start = span.startEpochNanos();
      // Parts are read newest first. Traces with spans in a later part were counted there.
      isNew &= start <= part.endEpochNanos() || !grid.contains(start);
      isInPart |= part.contains(start);
    }
    inspectedTraces += isNew ? 1 : 0;
    inspectedSpans += isNew ? trace.spans().size() : 0;
    if (isInPart) {
      TraceTree index = new TraceTree(trace);
      FieldResolver fields = new FieldResolver(index);
      accumulators.forEach(
          (metric, into) -> {
            for (SpanGroup group : new PipelineEvaluator(index, fields).of(metric.pipeline())) {
              observe(new TraceInRange(index, fields, part), group.spans(), into);
            }
          });
    }
  }

  /** A trace, and the time range in which its spans are counted. */
  private record TraceInRange(TraceTree trace, FieldResolver fields, TimeRange part) {}

  private static void observe(TraceInRange slice, BitSet spans, MetricsAccumulator into) {
    boolean isFirst = true;
    for (int i = spans.nextSetBit(0); i >= 0; i = spans.nextSetBit(i + 1)) {
      Span span = slice.trace().span(i);
      if (slice.part().contains(span.startEpochNanos())) {
        into.observe(slice.trace(), slice.fields(), i);
        if (isFirst && into.wantsExemplarAt(span.startEpochNanos())) {
          Attribute id = Attribute.of("trace:id", FieldResolver.withoutZeros(span.traceId().hex()));
          into.addExemplar(slice.trace(), slice.fields(), i, List.of(id));
        }
        // At most one exemplar for each trace.
        isFirst = false;
      }
    }
  }

  public long inspectedTraces() {
    return inspectedTraces;
  }

  public long inspectedSpans() {
    return inspectedSpans
        + columnPlans.stream().mapToLong(ColumnScanPlan::inspectedSpans).sum()
        + rollupPlans.values().stream().mapToLong(RollupPlan::inspectedSpans).sum();
  }

  /** Returns the current result. */
  public SeriesResult result() {
    return series(expression).result();
  }

  private SeriesSet series(MetricsExpression of) {
    if (of instanceof Metric metric) {
      return accumulators.get(metric).series();
    }
    if (of instanceof Staged staged) {
      return series(staged.of()).apply(staged.stages());
    }
    // Constants were folded by the parser.
    Combined combined = (Combined) of;
    if (combined.left() instanceof Constant left) {
      return series(combined.right()).combine(left.value().number(), combined.arithmetic());
    }
    if (combined.right() instanceof Constant right) {
      return series(combined.left()).combine(combined.arithmetic(), right.value().number());
    }
    return series(combined.left()).combine(combined.arithmetic(), series(combined.right()));
  }
}
