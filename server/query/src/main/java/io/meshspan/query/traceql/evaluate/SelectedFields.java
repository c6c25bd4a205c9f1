package io.meshspan.query.traceql.evaluate;

import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Expression.Binary;
import io.meshspan.query.traceql.ast.Expression.FieldOf;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.OfScope;
import io.meshspan.query.traceql.ast.PipelineStage;
import io.meshspan.query.traceql.ast.SpansetExpression;
import io.meshspan.query.traceql.ast.SpansetPipeline;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The fields that a query refers to, in that order. Compared fields are included for spans on which
 * the comparison is true, so they explain the match.
 */
public final class SelectedFields {
  /** These have separate fields in the result. */
  private static final Set<Intrinsic> SEPARATE =
      EnumSet.of(
          Intrinsic.NAME,
          Intrinsic.DURATION,
          Intrinsic.SPAN_ID,
          Intrinsic.TRACE_ID,
          Intrinsic.TRACE_DURATION,
          Intrinsic.ROOT_NAME,
          Intrinsic.ROOT_SERVICE);

  /** The comparisons of each field; empty if the field is always included. */
  private final Map<Field, List<Expression>> fields = new LinkedHashMap<>();

  public static SelectedFields of(SpansetPipeline pipeline) {
    SelectedFields selected = new SelectedFields();
    selected.add(pipeline);
    return selected;
  }

  /** Returns the fields of a span, without those that have a separate place in the result. */
  public List<Attribute> of(ExpressionEvaluator evaluation, int span) {
    List<Attribute> selected = new ArrayList<>();
    fields.forEach(
        (field, comparisons) -> {
          if (!(field instanceof Intrinsic intrinsic && SEPARATE.contains(intrinsic))) {
            Value value = value(field, comparisons, evaluation, span);
            if (!(value instanceof Value.NilValue)) {
              String name = field instanceof OfScope of ? of.name() : field.text();
              AttributeValue attribute = ValueFormat.of(field, value);
              selected.add(new Attribute(name, attribute));
            }
          }
        });
    return selected;
  }

  public boolean showName(ExpressionEvaluator evaluation, int span) {
    List<Expression> comparisons = fields.get(Intrinsic.NAME);
    return comparisons != null
        && !(value(Intrinsic.NAME, comparisons, evaluation, span) instanceof Value.NilValue);
  }

  private static Value value(
      Field field, List<Expression> comparisons, ExpressionEvaluator evaluation, int span) {
    Value value = evaluation.value(field, span);
    if (comparisons.isEmpty()) {
      return value.last();
    }
    for (Expression each : comparisons) {
      Value reason = evaluation.reason(each, value, span);
      if (!(reason instanceof Value.NilValue)) {
        return reason;
      }
    }
    return new Value.NilValue();
  }

  private void add(SpansetPipeline pipeline) {
    for (PipelineStage stage : pipeline.stages()) {
      if (stage instanceof PipelineStage.Select select) {
        add(select.spansets());
      } else if (stage instanceof PipelineStage.Show show) {
        show.fields().forEach(this::always);
      } else if (stage instanceof PipelineStage.By by) {
        add(by.expression());
      } else if (stage instanceof PipelineStage.Compare compare) {
        add(compare.left());
        add(compare.right());
      }
    }
  }

  private void add(PipelineStage.Scalar scalar) {
    if (scalar instanceof PipelineStage.Scalar.Aggregate aggregate) {
      addAll(aggregate.of());
    } else if (scalar instanceof PipelineStage.Scalar.Arithmetic arithmetic) {
      add(arithmetic.left());
      add(arithmetic.right());
    }
  }

  private void add(SpansetExpression spansets) {
    if (spansets instanceof SpansetExpression.Filter filter) {
      add(filter.condition());
    } else if (spansets instanceof SpansetExpression.Joined joined) {
      add(joined.left());
      add(joined.right());
    } else if (spansets instanceof SpansetExpression.Nested nested) {
      add(nested.pipeline());
    }
  }

  private void add(Expression expression) {
    if (expression instanceof Binary binary && binary.isLogical()) {
      add(binary.left());
      add(binary.right());
    } else if (expression instanceof FieldOf of) {
      always(of.field());
    } else if (ExpressionEvaluator.compared(expression) instanceof FieldOf of) {
      when(of.field(), expression);
    } else {
      addAll(expression);
    }
  }

  private void addAll(Expression expression) {
    if (expression instanceof FieldOf of) {
      always(of.field());
    } else if (expression instanceof Binary binary) {
      addAll(binary.left());
      addAll(binary.right());
    } else if (expression instanceof Expression.Matches matches) {
      addAll(matches.of());
    } else if (expression instanceof Expression.Not not) {
      addAll(not.of());
    } else if (expression instanceof Expression.Minus minus) {
      addAll(minus.of());
    }
  }

  private void always(Field field) {
    fields.put(field, List.of());
  }

  private void when(Field field, Expression comparison) {
    List<Expression> existing = fields.get(field);
    if (existing == null) {
      fields.put(field, new ArrayList<>(List.of(comparison)));
    } else if (!existing.isEmpty()) {
      existing.add(comparison);
    }
  }
}
