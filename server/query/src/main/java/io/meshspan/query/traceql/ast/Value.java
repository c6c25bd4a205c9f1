package io.meshspan.query.traceql.ast;

import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.List;

/** The value of an expression on a span. */
public sealed interface Value {
  /** {@code nil}: the attribute is missing. */
  record NilValue() implements Value {}

  /** An integer, or a duration in nanoseconds. */
  record IntValue(long value) implements Value {}

  record FloatValue(double value) implements Value {}

  record TextValue(String value) implements Value {}

  record BooleanValue(boolean value) implements Value {}

  record StatusValue(Status.Code value) implements Value {}

  record KindValue(SpanKind value) implements Value {}

  /**
   * Several values.
   *
   * @param values at least two for a list; one for each event or link otherwise
   */
  record MultiValue(Of of, List<Value> values) implements Value {
    public enum Of {
      /** An attribute whose value is a list. */
      LIST,
      /** One value for each event or link of a span. */
      PARTS
    }

    /** The values that are not {@code nil}. */
    public List<Value> present() {
      return values.stream().filter(each -> !(each instanceof NilValue)).toList();
    }
  }

  /** A single value to group by. For events and links, the first one. */
  default Value first() {
    return ofParts(0);
  }

  /** A single value to display. For events and links, the last one. */
  default Value last() {
    return ofParts(Integer.MAX_VALUE);
  }

  private Value ofParts(int at) {
    if (this instanceof MultiValue many && many.of() == MultiValue.Of.PARTS) {
      List<Value> present = many.present();
      return present.isEmpty() ? new NilValue() : present.get(Math.min(at, present.size() - 1));
    }
    return this;
  }

  static Value of(boolean value) {
    return new BooleanValue(value);
  }

  default boolean isTrue() {
    return this instanceof BooleanValue bool && bool.value();
  }

  default boolean isNumber() {
    return this instanceof IntValue || this instanceof FloatValue;
  }

  default double number() {
    return this instanceof IntValue whole ? whole.value() : ((FloatValue) this).value();
  }
}
