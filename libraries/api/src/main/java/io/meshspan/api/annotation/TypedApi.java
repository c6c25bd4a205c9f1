package io.meshspan.api.annotation;

import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.OwnFamily;
import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.api.core.SpanStart;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.Function;

/** Reflective access to the generated families, by the names in the catalogue. */
final class TypedApi {
  private final Object spans;
  private final Method ownFactory; // null for the built-in families

  TypedApi(Object spans) {
    this(spans, null);
  }

  private TypedApi(Object spans, Method ownFactory) {
    this.spans = spans;
    this.ownFactory = ownFactory;
  }

  /** Returns the access to a family of the application. */
  TypedApi of(OwnFamily family, ClassLoader loader) throws ClassNotFoundException {
    return new TypedApi(spans, declared(Class.forName(family.className(), true, loader), "of"));
  }

  PlainSpans plain() {
    Function<SpanStart, PlainSpans> constructor = PlainSpans::new;
    return (PlainSpans) call(declared(spans.getClass(), "family"), spans, constructor);
  }

  Object family(SpanDescription span) {
    return ownFactory == null ? call(familyMethod(span), spans) : call(ownFactory, null, spans);
  }

  Method start(SpanDescription span) {
    return declared(familyMethod(span).getReturnType(), span.method());
  }

  Method setter(SpanDescription span, AttributeDescription attribute) {
    return declared(start(span).getReturnType(), attribute.setter());
  }

  String enumType(SpanDescription span, AttributeDescription attribute) {
    int required = span.required().indexOf(attribute);
    Class<?> type =
        required >= 0
            ? start(span).getParameterTypes()[required]
            : setter(span, attribute).getParameterTypes()[0];
    return type.getTypeName();
  }

  private Method familyMethod(SpanDescription span) {
    try {
      return ownFactory != null ? ownFactory : spans.getClass().getMethod(span.familyMethod());
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(spans.getClass() + " has no " + span.familyMethod(), e);
    }
  }

  /** Ignores inherited methods: a setter may have the same name as a method of the core. */
  private static Method declared(Class<?> type, String name) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(method -> method.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(type + " has no method " + name));
  }

  /** Calls a method of the typed API, which never throws. */
  static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(method + " threw", e.getCause());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(method + " is not public", e);
    }
  }
}
