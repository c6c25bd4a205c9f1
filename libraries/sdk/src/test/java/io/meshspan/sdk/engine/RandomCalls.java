package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.common.KeyValue;
import io.opentelemetry.api.common.Value;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.SpanLimits;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Random valid and invalid calls on span builders and spans, reproducible by seed. Times that are
 * passed are before {@link #LATEST}, all others after it.
 */
final class RandomCalls {
  static final long LATEST = TimeUnit.DAYS.toNanos(400);

  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "a.longer.name", "");
  private static final List<String> TEXTS =
      Arrays.asList("", "x", "four", "five!", "🕸 mesh", "y".repeat(300), null);
  private static final AttributeKey<?>[] NO_KEY = {null, AttributeKey.stringKey("")};

  private final Random random;

  RandomCalls(long seed) {
    random = new Random(seed);
  }

  SpanLimits limits() {
    if (random.nextInt(3) == 0) {
      return SpanLimits.getDefault();
    }
    return SpanLimits.builder()
        .setMaxNumberOfAttributes(random.nextInt(6))
        .setMaxNumberOfAttributesPerEvent(random.nextInt(3))
        .setMaxNumberOfAttributesPerLink(random.nextInt(3))
        .setMaxNumberOfEvents(random.nextInt(4))
        .setMaxNumberOfLinks(random.nextInt(4))
        .setMaxAttributeValueLength(one(List.of(0, 1, 4, 5, 200, Integer.MAX_VALUE)))
        .build();
  }

  List<Consumer<SpanBuilder>> beforeTheStart() {
    return many(8, this::beforeStart);
  }

  List<Consumer<Span>> afterTheStart() {
    return many(20, this::afterStart);
  }

  private Consumer<SpanBuilder> beforeStart() {
    SpanContext context = context();
    Attributes attributes = attributes();
    String name = one(NAMES);
    String text = one(TEXTS);
    long number = random.nextInt(1_000);
    return switch (random.nextInt(11)) {
      case 0 -> span -> span.addLink(context);
      case 1 -> span -> span.addLink(context, attributes);
      case 2 -> span -> span.setAttribute(name, text);
      case 3 -> span -> span.setAttribute(name, number).setAttribute(name, number > 500);
      case 4 -> span -> span.setAttribute(name, number / 7.0);
      case 5 -> {
        SpanKind kind = one(Arrays.asList(SpanKind.CLIENT, SpanKind.CONSUMER, null));
        yield span -> span.setSpanKind(kind);
      }
      case 6 -> span -> span.setStartTimestamp(number - 10, TimeUnit.HOURS);
      case 7 -> {
        Context parent = context == null ? null : Context.root().with(Span.wrap(context));
        yield span -> span.setParent(parent);
      }
      case 8 -> SpanBuilder::setNoParent;
      default -> {
        Consumer<Setter> said = attribute();
        yield span -> said.accept(span::setAttribute);
      }
    };
  }

  private Consumer<Span> afterStart() {
    SpanContext context = context();
    Attributes attributes = random.nextInt(5) == 0 ? null : attributes();
    String name = one(NAMES);
    String text = one(TEXTS);
    long number = random.nextInt(1_000);
    TimeUnit unit = one(Arrays.asList(TimeUnit.MICROSECONDS, TimeUnit.SECONDS, null));
    return switch (random.nextInt(18)) {
      case 0 -> span -> span.addEvent(text);
      case 1 -> span -> span.addEvent(text, attributes);
      case 2 -> span -> span.addEvent(text, attributes, number, unit);
      case 3 -> span -> span.addEvent(text, number, unit);
      case 4 -> span -> span.addLink(context);
      case 5 -> span -> span.addLink(context, attributes);
      case 6 -> {
        Throwable thrown = thrown();
        yield span -> span.recordException(thrown, attributes);
      }
      case 7 -> {
        Throwable thrown = thrown();
        yield span -> span.recordException(thrown);
      }
      case 8, 9 -> {
        StatusCode code =
            one(Arrays.asList(StatusCode.UNSET, StatusCode.OK, StatusCode.ERROR, null));
        yield span -> span.setStatus(code, text);
      }
      case 10 -> span -> span.updateName(text);
      case 11 -> span -> span.setAttribute(name, number).setAttribute(name, text);
      case 12 -> random.nextInt(4) == 0 ? Span::end : span -> span.end(number, unit); // continues
      case 13 -> attributes == null ? Span::isRecording : span -> span.setAllAttributes(attributes);
      default -> {
        Consumer<Setter> said = attribute();
        yield span -> said.accept(span::setAttribute);
      }
    };
  }

  /** Sets an attribute, on a builder or a span. */
  interface Setter {
    <T> Object set(AttributeKey<T> key, T value);
  }

  @SuppressWarnings("unchecked") // also values of the wrong type, which raw types allow
  private Consumer<Setter> attribute() {
    AttributeKey<Object> key =
        (AttributeKey<Object>) (random.nextInt(20) == 0 ? NO_KEY[random.nextInt(2)] : key());
    Object value = key == null || random.nextInt(20) == 0 ? null : value(key);
    return setter -> setter.set(key, value);
  }

  private AttributeKey<?> key() {
    String name = one(NAMES);
    return switch (random.nextInt(9)) {
      case 0 -> AttributeKey.booleanKey(name);
      case 1 -> AttributeKey.longKey(name);
      case 2 -> AttributeKey.doubleKey(name);
      case 3 -> AttributeKey.stringArrayKey(name);
      case 4 -> AttributeKey.booleanArrayKey(name);
      case 5 -> AttributeKey.longArrayKey(name);
      case 6 -> AttributeKey.doubleArrayKey(name);
      case 7 -> AttributeKey.valueKey(name);
      default -> AttributeKey.stringKey(name);
    };
  }

  private Object value(AttributeKey<?> key) {
    return switch (key.getType()) {
      case STRING -> one(TEXTS);
      case BOOLEAN -> random.nextBoolean();
      case LONG -> random.nextLong();
      case DOUBLE -> random.nextInt(5) == 0 ? Double.NaN : random.nextDouble();
      case STRING_ARRAY -> many(3, () -> one(TEXTS));
      case BOOLEAN_ARRAY -> many(3, random::nextBoolean);
      case LONG_ARRAY -> many(3, random::nextLong);
      case DOUBLE_ARRAY -> many(3, random::nextDouble);
      case VALUE -> nested(0);
    };
  }

  private Value<?> nested(int depth) {
    return switch (random.nextInt(depth < 3 ? 7 : 5)) {
      case 0 -> Value.of("nested text");
      case 1 -> Value.of(random.nextLong());
      case 2 -> Value.of(random.nextDouble());
      case 3 -> Value.of(new byte[] {1, 2, 3, 4, 5, 6});
      case 4 -> Value.empty();
      case 5 -> Value.of(this.<Value<?>>many(3, () -> nested(depth + 1)));
      default ->
          Value.of(
              many(3, () -> KeyValue.of("k" + random.nextInt(3), nested(depth + 1)))
                  .toArray(KeyValue[]::new));
    };
  }

  private Attributes attributes() {
    AttributesBuilder attributes = Attributes.builder();
    many(4, this::attribute).forEach(said -> said.accept(attributes::put));
    return attributes.build();
  }

  private SpanContext context() {
    return switch (random.nextInt(8)) {
      case 0 -> null;
      case 1 -> SpanContext.getInvalid();
      default -> {
        String trace = String.format("%016x%016x", random.nextLong(), random.nextLong() | 1);
        String span = String.format("%016x", random.nextLong() | 1);
        TraceFlags flags = TraceFlags.fromByte((byte) random.nextInt(256));
        TraceState state = TraceState.builder().put("vendor", "x" + random.nextInt(9)).build();
        yield random.nextBoolean()
            ? SpanContext.create(trace, span, flags, state)
            : SpanContext.createFromRemoteParent(trace, span, flags, TraceState.getDefault());
      }
    };
  }

  private Throwable thrown() {
    return switch (random.nextInt(4)) {
      case 0 -> null;
      case 1 -> at(7, new IllegalStateException("a message", at(8, new RuntimeException("why"))));
      case 2 -> at(9, new RuntimeException() {}); // a class without a canonical name
      default -> at(10, new Error("x".repeat(300)));
    };
  }

  private static <T extends Throwable> T at(int line, T thrown) {
    thrown.setStackTrace(
        new StackTraceElement[] {new StackTraceElement("Ledger", "append", "Ledger.java", line)});
    return thrown;
  }

  private <T> T one(List<T> choice) {
    return choice.get(random.nextInt(choice.size()));
  }

  private <T> List<T> many(int most, Supplier<T> each) {
    return Stream.generate(each)
        .limit(random.nextInt(most + 1))
        .collect(java.util.stream.Collectors.toList()); // allows null, unlike toList()
  }
}
