package io.meshspan.query.traceql.evaluate;

import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Field.Intrinsic;
import io.meshspan.query.traceql.ast.Field.OfScope;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads fields of the spans of a trace. */
public final class FieldResolver {
  private static final Value ABSENT = new Value.NilValue();
  private static final String NO_PARENT = "0".repeat(16);

  private final TraceTree trace;

  public FieldResolver(TraceTree trace) {
    this.trace = trace;
  }

  public Value of(Field field, int i) {
    return field instanceof Intrinsic intrinsic
        ? intrinsic(intrinsic, i)
        : attribute((OfScope) field, trace.span(i));
  }

  private Value intrinsic(Intrinsic intrinsic, int i) {
    Span span = trace.span(i);
    return switch (intrinsic) {
      case DURATION -> whole(span.durationNanos());
      case NAME -> text(span.name());
      case STATUS -> new Value.StatusValue(span.status().code());
      case STATUS_MESSAGE -> text(span.status().message());
      case KIND -> new Value.KindValue(span.kind());
      case SPAN_ID -> text(span.spanId().hex());
      case PARENT_ID -> text(span.parent().map(SpanId::hex).orElse(NO_PARENT));
      case CHILD_COUNT -> whole(trace.childCount(i));
      case TRACE_ID -> text(withoutZeros(span.traceId().hex()));
      case TRACE_DURATION -> whole(trace.durationNanos());
      case ROOT_NAME -> text(trace.trace().root().map(Span::name).orElse(""));
      case ROOT_SERVICE -> text(trace.trace().root().map(Span::service).orElse(""));
      case NESTED_SET_LEFT -> whole(trace.left(i));
      case NESTED_SET_RIGHT -> whole(trace.right(i));
      case NESTED_SET_PARENT -> whole(placeOfParent(span, i));
      case EVENT_NAME -> each(span.events(), event -> text(event.name()));
      case EVENT_SINCE_START ->
          each(span.events(), event -> whole(event.epochNanos() - span.startEpochNanos()));
      case LINK_TRACE_ID -> each(span.links(), link -> text(withoutZeros(link.traceId().hex())));
      case LINK_SPAN_ID -> each(span.links(), link -> text(link.spanId().hex()));
      case INSTRUMENTATION_NAME -> text(span.scope().name());
      case INSTRUMENTATION_VERSION -> text(span.scope().version());
    };
  }

  private long placeOfParent(Span span, int i) {
    if (span.parent().isEmpty()) {
      return -1;
    }
    return trace.parent(i) == TraceTree.NONE ? 0 : trace.left(trace.parent(i));
  }

  /** Removes leading zeros of a trace id, as Tempo does. */
  public static String withoutZeros(String hex) {
    int first = 0;
    while (first < hex.length() - 1 && hex.charAt(first) == '0') {
      first++;
    }
    return hex.substring(first);
  }

  private static Value text(String text) {
    return new Value.TextValue(text);
  }

  private static Value whole(long number) {
    return new Value.IntValue(number);
  }

  private static Value attribute(OfScope field, Span span) {
    String name = field.name();
    return switch (field.scope()) {
      case SPAN -> own(span, name);
      case RESOURCE -> in(span.resource().attributes(), name);
      case INSTRUMENTATION -> in(span.scope().attributes(), name);
      case EVENT -> each(span.events(), event -> in(event.attributes(), name));
      case LINK -> each(span.links(), link -> in(link.attributes(), name));
      case ANY -> {
        Value own = own(span, name);
        yield own instanceof Value.NilValue ? in(span.resource().attributes(), name) : own;
      }
    };
  }

  private static Value own(Span span, String name) {
    Value value = in(span.attributes(), name);
    return value instanceof Value.NilValue
        ? RenamedAttributes.otherValue(span, name).map(FieldResolver::value).orElse(value)
        : value;
  }

  public static Value in(List<Attribute> attributes, String name) {
    AttributeValue found = Attribute.find(attributes, name);
    return found == null ? ABSENT : value(found);
  }

  public static Value value(AttributeValue from) {
    if (from instanceof AttributeValue.LongValue whole) {
      return whole(whole.value());
    }
    if (from instanceof AttributeValue.DoubleValue real) {
      return new Value.FloatValue(real.value());
    }
    if (from instanceof AttributeValue.BoolValue bool) {
      return Value.of(bool.value());
    }
    if (from instanceof AttributeValue.ArrayValue sequence) {
      return list(sequence);
    }
    return from instanceof AttributeValue.EmptyValue ? ABSENT : text(from.text());
  }

  private static Value list(AttributeValue.ArrayValue sequence) {
    List<Value> values = new ArrayList<>();
    for (AttributeValue each : sequence.values()) {
      Value one = value(each);
      if (one instanceof Value.MultiValue many) {
        values.addAll(many.values());
      } else if (!(one instanceof Value.NilValue)) {
        values.add(one);
      }
    }
    // Lists with one element equal the element.
    return switch (values.size()) {
      case 0 -> ABSENT;
      case 1 -> values.get(0);
      default -> new Value.MultiValue(Value.MultiValue.Of.LIST, values);
    };
  }

  private static <T> Value each(List<T> from, Function<T, Value> value) {
    return new Value.MultiValue(Value.MultiValue.Of.PARTS, from.stream().map(value).toList());
  }
}
