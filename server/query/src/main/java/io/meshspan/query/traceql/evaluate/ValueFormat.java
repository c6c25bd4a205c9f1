package io.meshspan.query.traceql.evaluate;

import io.meshspan.log.text.DurationText;
import io.meshspan.query.traceql.ast.Expression;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.store.model.AttributeValue;
import java.util.Locale;

/** Converts values for results. */
public final class ValueFormat {
  private ValueFormat() {}

  /** Converts the value of a field. Durations are formatted as text. */
  static AttributeValue of(Field field, Value any) {
    Value value = any.first();
    if (value instanceof Value.NilValue) {
      return new AttributeValue.EmptyValue();
    }
    return field.isDuration() && value instanceof Value.IntValue nanos
        ? new AttributeValue.StringValue(DurationText.format(nanos.value()))
        : attribute(value);
  }

  /** Converts the value of an expression. Missing values become {@code nil}. */
  static AttributeValue of(Expression expression, Value value) {
    return expression instanceof Expression.FieldOf of && of.field().isDuration()
        ? of(of.field(), value)
        : attribute(value.first());
  }

  /** Enumerations become their keyword, and missing values {@code nil}. */
  public static AttributeValue attribute(Value value) {
    if (value instanceof Value.IntValue whole) {
      return new AttributeValue.LongValue(whole.value());
    }
    if (value instanceof Value.FloatValue real) {
      return new AttributeValue.DoubleValue(real.value());
    }
    if (value instanceof Value.BooleanValue bool) {
      return new AttributeValue.BoolValue(bool.value());
    }
    if (value instanceof Value.StatusValue status) {
      return new AttributeValue.StringValue(status.value().name().toLowerCase(Locale.ROOT));
    }
    if (value instanceof Value.KindValue kind) {
      return new AttributeValue.StringValue(kind.value().name().toLowerCase(Locale.ROOT));
    }
    if (value instanceof Value.MultiValue many) {
      // Results have no lists.
      return new AttributeValue.StringValue(
          new AttributeValue.ArrayValue(many.values().stream().map(ValueFormat::attribute).toList())
              .text());
    }
    return new AttributeValue.StringValue(
        value instanceof Value.TextValue text ? text.value() : "nil");
  }
}
