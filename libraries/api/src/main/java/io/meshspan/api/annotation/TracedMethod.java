package io.meshspan.api.annotation;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.OwnFamily;
import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.api.catalog.SpanUse;
import io.meshspan.api.core.TypedSpan;
import io.opentelemetry.api.common.AttributeKey;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A method whose calls are recorded as spans, with everything that is resolved before the first
 * call.
 */
final class TracedMethod {
  private final Function<Object[], TypedSpan<?>> start;
  private final List<Setter> optional;
  private final boolean isAsync;

  private TracedMethod(
      Function<Object[], TypedSpan<?>> start, List<Setter> optional, boolean isAsync) {
    this.start = start;
    this.optional = optional;
    this.isAsync = isAsync;
  }

  /** The index of a method parameter, and the type that the typed API expects. */
  private record Argument(int index, Class<?> type) {}

  /** The method is null for an attribute that the span does not declare. */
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
    String spanName = method.getAnnotation(Traced.class).value();
    ClassLoader loader = method.getDeclaringClass().getClassLoader();
    Optional<OwnFamily> own =
        loader == null ? Optional.empty() : OwnFamily.find(spanName, loader::getResourceAsStream);
    Optional<SpanUse> use = SpanUse.check(spanName, own, parameters, api::enumType, errors);
    errors.forEach(
        problem ->
            problems.add(
                String.format(
                    "%s.%s: %s",
                    method.getDeclaringClass().getName(), method.getName(), problem.message())));
    try {
      TypedApi family = own.isPresent() ? api.of(own.get(), loader) : api;
      return use.map(valid -> of(family, method, valid, indexes));
    } catch (ClassNotFoundException e) {
      problems.add(
          method + ": the generated class " + e.getMessage() + " is not on the class path");
      return Optional.empty();
    }
  }

  private static TracedMethod of(TypedApi api, Method method, SpanUse use, List<Integer> indexes) {
    SpanDescription span = use.span();
    List<Setter> optional = new ArrayList<>();
    for (int i = 0; i < use.attributes().size(); i++) {
      AttributeDescription attribute = use.attributes().get(i);
      if (attribute.setter().isEmpty()) {
        optional.add(new Setter(null, new Argument(indexes.get(i), Object.class), attribute));
      } else if (!span.required().contains(attribute)) {
        Method setter = api.setter(span, attribute);
        Argument argument = new Argument(indexes.get(i), setter.getParameterTypes()[0]);
        optional.add(new Setter(setter, argument, attribute));
      }
    }
    return new TracedMethod(
        span.family().isEmpty() ? api.plain().named(span.name()) : typedStart(api, use, indexes),
        optional,
        CompletionStage.class.isAssignableFrom(method.getReturnType()));
  }

  Object call(Object[] arguments, Call target) throws Throwable {
    TypedSpan<?> span = start.apply(arguments);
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
    TypedSpan<?> span = start.apply(arguments);
    setOptional(span, arguments);
    return new TracedCall(span, isAsync);
  }

  private static Function<Object[], TypedSpan<?>> typedStart(
      TypedApi api, SpanUse use, List<Integer> indexes) {
    SpanDescription span = use.span();
    Object family = api.family(span);
    Method start = api.start(span);
    List<Argument> required = new ArrayList<>();
    for (int i = 0; i < span.required().size(); i++) {
      int given = use.attributes().indexOf(span.required().get(i));
      required.add(new Argument(indexes.get(given), start.getParameterTypes()[i]));
    }
    return arguments -> {
      Object[] values = new Object[required.size()];
      for (int i = 0; i < values.length; i++) {
        Argument argument = required.get(i);
        values[i] = JavaTypes.convert(arguments[argument.index()], argument.type());
      }
      return (TypedSpan<?>) TypedApi.call(start, family, values);
    };
  }

  private void setOptional(TypedSpan<?> span, Object[] arguments) {
    for (Setter setter : optional) {
      Object value = arguments[setter.argument().index()];
      if (value == null) { // setters for numbers do not accept null; this call counts it
        span.attribute(AttributeKey.stringKey(setter.attribute().key()), null);
      } else if (setter.method() == null) {
        JavaTypes.setPlain(span, setter.attribute(), value);
      } else {
        TypedApi.call(setter.method(), span, JavaTypes.convert(value, setter.argument().type()));
      }
    }
  }
}
