package io.meshspan.api.annotation;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.api.catalog.SpanUse;
import io.meshspan.api.core.TypedSpan;
import io.opentelemetry.api.common.AttributeKey;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A method whose calls are recorded as spans, with everything that is resolved before the first
 * call.
 */
final class TracedMethod {
  private final Object family;
  private final Method start;
  private final List<Argument> required;
  private final List<Setter> optional;
  private final boolean isAsync;

  private TracedMethod(
      Object family,
      Method start,
      List<Argument> required,
      List<Setter> optional,
      boolean isAsync) {
    this.family = family;
    this.start = start;
    this.required = required;
    this.optional = optional;
    this.isAsync = isAsync;
  }

  /** The index of a method parameter, and the type that the typed API expects. */
  private record Argument(int index, Class<?> type) {}

  private record Setter(Method method, Argument argument, AttributeDescription attribute) {}

  @FunctionalInterface
  interface Call {
    Object make() throws Throwable;
  }

  /** Empty if the annotations do not match the registry; {@code problems} then has the reasons. */
  static Optional<TracedMethod> of(TypedApi api, Method method, List<String> problems) {
    List<Integer> indexes = new ArrayList<>();
    List<SpanUse.Parameter> parameters = new ArrayList<>();
    for (int i = 0; i < method.getParameterCount(); i++) {
      Parameter parameter = method.getParameters()[i];
      SpanAttribute attribute = parameter.getAnnotation(SpanAttribute.class);
      if (attribute != null) {
        indexes.add(i);
        String name = parameter.isNamePresent() ? parameter.getName() : "";
        parameters.add(
            new SpanUse.Parameter(
                attribute.value(), name, JavaTypes.describe(parameter.getType())));
      }
    }
    List<SpanUse.Problem> errors = new ArrayList<>();
    Optional<SpanUse> use =
        SpanUse.check(
            method.getAnnotation(Traced.class).value(), parameters, api::enumType, errors);
    errors.forEach(
        problem ->
            problems.add(
                String.format(
                    "%s.%s: %s",
                    method.getDeclaringClass().getName(), method.getName(), problem.message())));
    return use.map(valid -> of(api, method, valid, indexes));
  }

  private static TracedMethod of(TypedApi api, Method method, SpanUse use, List<Integer> indexes) {
    SpanDescription span = use.span();
    Method start = api.start(span);
    List<Argument> required = new ArrayList<>();
    for (int i = 0; i < span.required().size(); i++) {
      int given = use.attributes().indexOf(span.required().get(i));
      required.add(new Argument(indexes.get(given), start.getParameterTypes()[i]));
    }
    List<Setter> optional = new ArrayList<>();
    for (int i = 0; i < use.attributes().size(); i++) {
      AttributeDescription attribute = use.attributes().get(i);
      if (!span.required().contains(attribute)) {
        Method setter = api.setter(span, attribute);
        Argument argument = new Argument(indexes.get(i), setter.getParameterTypes()[0]);
        optional.add(new Setter(setter, argument, attribute));
      }
    }
    return new TracedMethod(
        api.family(span),
        start,
        required,
        optional,
        CompletionStage.class.isAssignableFrom(method.getReturnType()));
  }

  Object call(Object[] arguments, Call target) throws Throwable {
    TypedSpan<?> span = startWith(arguments);
    if (isAsync) {
      return span.callAsync(
          current -> {
            setOptional(current, arguments);
            return (CompletionStage<?>) target.make();
          });
    }
    return span.call(
        current -> {
          setOptional(current, arguments);
          return target.make();
        });
  }

  /** Starts a span, which the caller ends. */
  TracedCall begin(Object[] arguments) {
    TypedSpan<?> span = startWith(arguments);
    setOptional(span, arguments);
    return new TracedCall(span, isAsync);
  }

  private TypedSpan<?> startWith(Object[] arguments) {
    Object[] values = new Object[required.size()];
    for (int i = 0; i < values.length; i++) {
      Argument argument = required.get(i);
      values[i] = JavaTypes.convert(arguments[argument.index()], argument.type());
    }
    return (TypedSpan<?>) TypedApi.call(start, family, values);
  }

  private void setOptional(TypedSpan<?> span, Object[] arguments) {
    for (Setter setter : optional) {
      Object value = arguments[setter.argument().index()];
      if (value == null) { // setters for numbers do not accept null; this call counts it
        span.attribute(AttributeKey.stringKey(setter.attribute().key()), null);
      } else {
        TypedApi.call(setter.method(), span, JavaTypes.convert(value, setter.argument().type()));
      }
    }
  }

  @Override
  public String toString() {
    return start.getName() + Arrays.toString(start.getParameterTypes());
  }
}
