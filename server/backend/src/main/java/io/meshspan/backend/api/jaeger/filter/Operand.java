package io.meshspan.backend.api.jaeger.filter;

import static io.meshspan.backend.api.jaeger.filter.FilterCompiler.invalid;
import static io.meshspan.backend.api.jaeger.filter.OperandType.ANY;
import static io.meshspan.backend.api.jaeger.filter.OperandType.DURATION;
import static io.meshspan.backend.api.jaeger.filter.OperandType.KIND;
import static io.meshspan.backend.api.jaeger.filter.OperandType.SPAN_ID;
import static io.meshspan.backend.api.jaeger.filter.OperandType.STATUS;
import static io.meshspan.backend.api.jaeger.filter.OperandType.STRING;
import static io.meshspan.backend.api.jaeger.filter.OperandType.TIME;
import static io.meshspan.backend.api.jaeger.filter.OperandType.TRACE_ID;
import static io.meshspan.backend.api.jaeger.filter.OperandType.lowerCaseName;

import io.meshspan.backend.api.jaeger.JaegerTags;
import io.meshspan.proto.jaeger.expression.Expression;
import io.meshspan.query.names.RenamedAttributes;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.AttributeValue.BoolValue;
import io.meshspan.store.model.AttributeValue.LongValue;
import io.meshspan.store.model.AttributeValue.StringValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An attribute, field or constant in a filter.
 *
 * @param values none if it is missing; several for events, links and attributes of two levels
 * @param pushdown gives a predicate that every span with an accepted value passes
 */
record Operand(
    OperandType type,
    Function<Binding, Stream<AttributeValue>> values,
    Function<Predicate<AttributeValue>, SpanPredicate> pushdown) {
  private Operand(OperandType type, Function<Binding, Stream<AttributeValue>> values) {
    this(type, values, accepts -> SpanPredicate.anything());
  }

  static Operand reference(Expression term) {
    return switch (term.getTermCase()) {
      case ATTR -> attribute(term.getAttr().getLevel(), term.getAttr().getKey());
      case FIELD ->
          field(lowerCaseName(level(term.getField().getLevel())) + "." + term.getField().getName());
      default -> throw invalid("expected \"attr\" or \"field\" as an argument");
    };
  }

  /** An operand of a comparison. A span without the tag {@code error} compares as false. */
  static Operand compared(Expression term) {
    if (term.hasScalar()) {
      OperandType type = OperandType.declared(term.getScalar().getType());
      AttributeValue value = type.parse(term.getScalar().getValue());
      return new Operand(type, at -> Stream.of(value));
    }
    Operand reference = reference(term);
    return term.getAttr().getKey().equals("error")
            && places(term.getAttr().getLevel()).contains(Place.SPAN)
        ? new Operand(
            ANY,
            at ->
                Stream.concat(
                    reference.values.apply(at), Stream.of(new BoolValue(at.span().failed()))),
            accepts ->
                new SpanPredicate.Any(
                    List.of(
                        new SpanPredicate.OnAttribute(EnumSet.allOf(Place.class), "error", accepts),
                        new SpanPredicate.OnStatus(
                            matching(
                                Status.Code.values(),
                                code -> accepts.test(new BoolValue(code == Status.Code.ERROR)))))))
        : reference;
  }

  private static Place level(String name) {
    return OperandType.named(name, List.of(Place.values()));
  }

  private static Set<Place> places(String level) {
    return level.isEmpty() ? Set.of(Place.SPAN, Place.RESOURCE) : Set.of(level(level));
  }

  private static Operand attribute(String level, String key) {
    if (key.isEmpty()) {
      throw invalid("\"attr\" needs a \"key\"");
    }
    Set<Place> places = places(level);
    Function<Binding, Stream<AttributeValue>> values =
        at -> places.stream().flatMap(place -> valuesAt(at, place, key));
    return JaegerTags.OF_FIELDS.contains(key)
        ? new Operand(ANY, values)
        : new Operand(ANY, values, accepts -> new SpanPredicate.OnAttribute(places, key, accepts));
  }

  private static Stream<AttributeValue> valuesAt(Binding at, Place place, String key) {
    Stream<Attribute> attributes =
        place == Place.SPAN && JaegerTags.OF_FIELDS.contains(key)
            ? JaegerTags.of(at.span()).stream()
            : at.attributes(place);
    Stream<AttributeValue> values =
        attributes.filter(each -> each.key().equals(key)).map(Attribute::value);
    return place == Place.SPAN
        ? Stream.concat(values, RenamedAttributes.otherValue(at.span(), key).stream())
        : values;
  }

  private static Operand field(String name) {
    return switch (name) {
      case "span.traceID" -> text(TRACE_ID, span -> span.traceId().hex());
      case "span.spanID" -> text(SPAN_ID, span -> span.spanId().hex());
      case "span.parentSpanID" ->
          new Operand(
              SPAN_ID, at -> at.span().parent().stream().map(id -> new StringValue(id.hex())));
      case "span.traceState" -> text(STRING, Span::traceState);
      case "span.name" -> text(STRING, Span::name).pushedAs(SpanPredicate.OnName::new);
      case "span.kind" ->
          text(KIND, span -> lowerCaseName(span.kind()))
              .pushedAs(
                  accepts ->
                      new SpanPredicate.OnKind(
                          matching(SpanKind.values(), kind -> accepts.test(lowerCaseName(kind)))));
      case "span.status" ->
          text(STATUS, span -> lowerCaseName(span.status().code()))
              .pushedAs(
                  accepts ->
                      new SpanPredicate.OnStatus(
                          matching(
                              Status.Code.values(), code -> accepts.test(lowerCaseName(code)))));
      case "span.statusMessage" -> text(STRING, span -> span.status().message());
      case "span.startTime" ->
          new Operand(TIME, at -> Stream.of(new LongValue(at.span().startEpochNanos())));
      case "span.endTime" ->
          new Operand(TIME, at -> Stream.of(new LongValue(at.span().endEpochNanos())));
      case "span.duration" ->
          new Operand(
              DURATION,
              at -> Stream.of(new LongValue(at.span().durationNanos())),
              accepts -> new SpanPredicate.OnDuration(nanos -> accepts.test(new LongValue(nanos))));
      case "resource.service" -> text(STRING, Span::service).pushedAs(SpanPredicate.OnService::new);
      case "scope.name" -> text(STRING, span -> span.scope().name());
      case "scope.version" -> text(STRING, span -> span.scope().version());
      case "event.name" -> ofEvents(STRING, (span, event) -> new StringValue(event.name()));
      case "event.time" -> ofEvents(TIME, (span, event) -> new LongValue(event.epochNanos()));
      case "event.timeSinceStart" ->
          ofEvents(
              DURATION,
              (span, event) -> new LongValue(event.epochNanos() - span.startEpochNanos()));
      case "link.traceID" -> ofLinks(TRACE_ID, link -> link.traceId().hex());
      case "link.spanID" -> ofLinks(SPAN_ID, link -> link.spanId().hex());
      case "link.traceState" -> ofLinks(STRING, Link::traceState);
      case "resource.schemaURL", "scope.schemaURL" -> throw invalid(name + " is not stored");
      default -> throw invalid("unknown field " + name + "; use \"attr\" for an attribute");
    };
  }

  private static Operand text(OperandType type, Function<Span, String> value) {
    return new Operand(type, at -> Stream.of(new StringValue(value.apply(at.span()))));
  }

  private static Operand ofEvents(OperandType type, BiFunction<Span, Event, AttributeValue> value) {
    return new Operand(
        type, at -> at.events().stream().map(event -> value.apply(at.span(), event)));
  }

  private static Operand ofLinks(OperandType type, Function<Link, String> value) {
    return new Operand(type, at -> at.links().stream().map(value).map(StringValue::new));
  }

  private Operand pushedAs(Function<Predicate<String>, SpanPredicate> predicate) {
    return new Operand(
        type, values, accepts -> predicate.apply(text -> accepts.test(new StringValue(text))));
  }

  private static <T> Set<T> matching(T[] all, Predicate<T> accepts) {
    return Stream.of(all).filter(accepts).collect(Collectors.toSet());
  }
}
