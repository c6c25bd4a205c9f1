package io.meshspan.backend.api.jaeger.filter;

import static io.meshspan.backend.api.jaeger.filter.FilterCompiler.invalid;

import io.meshspan.backend.api.parameters.GoDuration;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.DoubleValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The type of a field or constant. Times and durations are nanoseconds. */
enum OperandType {
  /** An attribute, or a constant without a type. */
  ANY,
  STRING,
  INT,
  DOUBLE,
  BOOL,
  DURATION,
  TIME,
  TRACE_ID,
  SPAN_ID,
  KIND,
  STATUS;

  static OperandType declared(String name) {
    return name.isEmpty() ? ANY : named(name, List.of(STRING, INT, DOUBLE, BOOL));
  }

  /** The constant with this name in lower case. */
  static <T extends Enum<T>> T named(String name, List<T> all) {
    List<String> names = all.stream().map(OperandType::lowerCaseName).toList();
    if (!names.contains(name)) {
      throw invalid("\"" + name + "\" is none of " + names);
    }
    return all.get(names.indexOf(name));
  }

  static String lowerCaseName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  void checkComparableWith(OperandType other) {
    if (this != ANY && other != ANY && domain() != other.domain()) {
      throw invalid("cannot compare " + lowerCaseName(this) + " with " + lowerCaseName(other));
    }
  }

  void checkOrdered() {
    if (this == BOOL || this == KIND || this == STATUS) {
      throw invalid("a " + lowerCaseName(this) + " has no order: use eq, ne or in");
    }
  }

  private OperandType domain() {
    return switch (this) {
      case TRACE_ID, SPAN_ID, KIND, STATUS -> STRING;
      case INT -> DOUBLE;
      default -> this;
    };
  }

  AttributeValue parse(String text) {
    try {
      return switch (this) {
        case ANY -> FilterValues.number(text).orElse(new StringValue(text));
        case STRING -> new StringValue(text);
        case INT -> new LongValue(Long.parseLong(text));
        case DOUBLE -> new DoubleValue(new BigDecimal(text).doubleValue());
        case BOOL ->
            FilterValues.bool(text)
                .orElseThrow(() -> invalid("\"" + text + "\" is neither true nor false"));
        case DURATION ->
            new LongValue(
                text.startsWith("-")
                    ? -GoDuration.nanos("filter", text.substring(1))
                    : GoDuration.nanos("filter", text));
        case TIME ->
            new LongValue(
                TimeUnit.NANOSECONDS.convert(
                    Duration.between(Instant.EPOCH, OffsetDateTime.parse(text))));
        case TRACE_ID -> new StringValue(TraceId.ofHex(text).map(TraceId::hex).orElse(text));
        case SPAN_ID -> new StringValue(SpanId.ofHex(text).map(SpanId::hex).orElse(text));
        case KIND -> new StringValue(lowerCaseName(named(text, List.of(SpanKind.values()))));
        case STATUS -> new StringValue(lowerCaseName(named(text, List.of(Status.Code.values()))));
      };
    } catch (NumberFormatException e) {
      throw invalid("\"" + text + "\" is not of type " + lowerCaseName(this));
    } catch (DateTimeException e) {
      throw invalid("\"" + text + "\" is not a time like 2026-01-31T12:00:00.5Z");
    }
  }
}
