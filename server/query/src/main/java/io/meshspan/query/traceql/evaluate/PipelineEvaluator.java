package io.meshspan.query.traceql.evaluate;

import io.meshspan.log.text.DurationText;
import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.PipelineStage;
import io.meshspan.query.traceql.ast.PipelineStage.Scalar;
import io.meshspan.query.traceql.ast.SpansetExpression;
import io.meshspan.query.traceql.ast.SpansetPipeline;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Evaluates a pipeline on one trace. */
public final class PipelineEvaluator {
  private final TraceTree trace;
  private final ExpressionEvaluator evaluator;
  private final StructuralOperators relations;

  public PipelineEvaluator(TraceTree trace, FieldResolver fields) {
    this.trace = trace;
    this.evaluator = new ExpressionEvaluator(fields);
    this.relations = new StructuralOperators(trace);
  }

  /** Returns the resulting spansets, each with at least one span. */
  public List<SpanGroup> of(SpansetPipeline pipeline) {
    BitSet all = new BitSet();
    all.set(0, trace.size());
    return of(pipeline, List.of(new SpanGroup(all, List.of())));
  }

  private List<SpanGroup> of(SpansetPipeline pipeline, List<SpanGroup> start) {
    List<SpanGroup> groups = start;
    for (PipelineStage stage : pipeline.stages()) {
      groups = apply(stage, groups);
    }
    return groups;
  }

  private List<SpanGroup> apply(PipelineStage stage, List<SpanGroup> groups) {
    List<SpanGroup> next = new ArrayList<>();
    for (SpanGroup group : groups) {
      if (stage instanceof PipelineStage.Select select) {
        add(next, new SpanGroup(spans(select.spansets(), group.spans()), group.attributes()));
      } else if (stage instanceof PipelineStage.By by) {
        next.addAll(split(by, group));
      } else if (stage instanceof PipelineStage.Compare compare) {
        compare(compare, group, next);
      } else if (stage instanceof PipelineStage.Show) {
        next.add(group);
      }
    }
    return stage instanceof PipelineStage.Coalesce ? coalesced(groups) : next;
  }

  private static void add(List<SpanGroup> to, SpanGroup group) {
    if (!group.spans().isEmpty()) {
      to.add(group);
    }
  }

  private static List<SpanGroup> coalesced(List<SpanGroup> groups) {
    BitSet all = new BitSet();
    groups.forEach(group -> all.or(group.spans()));
    return all.isEmpty() ? List.of() : List.of(new SpanGroup(all, List.of()));
  }

  private BitSet spans(SpansetExpression spansets, BitSet of) {
    if (spansets instanceof SpansetExpression.Joined joined) {
      return relations.apply(
          joined.operator(), spans(joined.left(), of), spans(joined.right(), of));
    }
    BitSet chosen = new BitSet();
    if (spansets instanceof SpansetExpression.Filter filter) {
      for (int i = of.nextSetBit(0); i >= 0; i = of.nextSetBit(i + 1)) {
        chosen.set(i, evaluator.isTrue(filter.condition(), i));
      }
    } else if (spansets instanceof SpansetExpression.Nested nested) {
      of(nested.pipeline(), List.of(new SpanGroup(of, List.of())))
          .forEach(group -> chosen.or(group.spans()));
    }
    return chosen;
  }

  private List<SpanGroup> split(PipelineStage.By by, SpanGroup group) {
    Map<Value, BitSet> parts = new LinkedHashMap<>();
    BitSet spans = group.spans();
    for (int i = spans.nextSetBit(0); i >= 0; i = spans.nextSetBit(i + 1)) {
      parts
          .computeIfAbsent(evaluator.value(by.expression(), i).first(), any -> new BitSet())
          .set(i);
    }
    List<SpanGroup> split = new ArrayList<>();
    parts.forEach(
        (value, part) ->
            split.add(
                new SpanGroup(part, group.attributes())
                    .with(new Attribute(by.text(), ValueFormat.of(by.expression(), value)))));
    return split;
  }

  private void compare(PipelineStage.Compare compare, SpanGroup group, List<SpanGroup> next) {
    List<Attribute> attributes = new ArrayList<>();
    double left = number(compare.left(), group.spans(), attributes);
    double right = number(compare.right(), group.spans(), attributes);
    // NaN, such as the average of no values, satisfies no comparison.
    if (Double.isNaN(left)
        || Double.isNaN(right)
        || !ExpressionEvaluator.holds(compare.operator(), left, right)) {
      return;
    }
    SpanGroup kept = group;
    for (Attribute each : attributes) {
      kept = kept.with(each);
    }
    next.add(kept);
  }

  private double number(Scalar scalar, BitSet spans, List<Attribute> attributes) {
    if (scalar instanceof Scalar.Constant number) {
      return number.value();
    }
    if (scalar instanceof Scalar.Arithmetic arithmetic) {
      return ExpressionEvaluator.real(
          arithmetic.operator(),
          number(arithmetic.left(), spans, attributes),
          number(arithmetic.right(), spans, attributes));
    }
    Scalar.Aggregate aggregate = (Scalar.Aggregate) scalar;
    if (aggregate.function().equals("count")) {
      attributes.add(Attribute.of(aggregate.text(), spans.cardinality()));
      return spans.cardinality();
    }
    double value = aggregate(aggregate, spans);
    attributes.add(new Attribute(aggregate.text(), attributeValue(aggregate, value, spans)));
    return value;
  }

  /** Durations are formatted as text. Integers stay integers, except for averages. */
  private AttributeValue attributeValue(Scalar.Aggregate aggregate, double value, BitSet spans) {
    if (aggregate.of() instanceof Expression.FieldOf of && of.field().isDuration()) {
      return new AttributeValue.StringValue(DurationText.format((long) value));
    }
    boolean isWhole =
        !aggregate.function().equals("avg")
            && spans.stream()
                .mapToObj(i -> evaluator.value(aggregate.of(), i).first())
                .filter(Value::isNumber)
                .allMatch(each -> each instanceof Value.IntValue);
    return isWhole
        ? new AttributeValue.LongValue((long) value)
        : new AttributeValue.DoubleValue(value);
  }

  private double aggregate(Scalar.Aggregate aggregate, BitSet spans) {
    double[] numbers =
        spans.stream()
            .mapToObj(i -> evaluator.value(aggregate.of(), i).first())
            .filter(Value::isNumber)
            .mapToDouble(Value::number)
            .toArray();
    if (numbers.length == 0) {
      return Double.NaN;
    }
    double result = numbers[0];
    for (int i = 1; i < numbers.length; i++) {
      result =
          switch (aggregate.function()) {
            case "min" -> Math.min(result, numbers[i]);
            case "max" -> Math.max(result, numbers[i]);
            default -> result + numbers[i];
          };
    }
    return aggregate.function().equals("avg") ? result / numbers.length : result;
  }
}
