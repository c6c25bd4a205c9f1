package io.meshspan.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.CatalogSpan;
import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.EventDescription;
import io.meshspan.api.catalog.SpanDescription;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.core.WireValue;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the assertions of every span of the registry. */
class EverySpanTest {
  @RegisterExtension final MeshspanExtension spans = MeshspanExtension.create();

  private void record(CatalogSpan span) {
    try (TypedSpan<?> started = span.start(spans.meshspan())) {
      span.description()
          .optional()
          .forEach(each -> span.set(started, each, each.examples().get(0)));
      for (EventDescription event : span.description().events()) {
        span.add(started, event, each -> each.examples().get(0));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("io.meshspan.api.CatalogSpan#all")
  void eachOfItsAttributesAndEventsCanBeAsserted(CatalogSpan span) throws Throwable {
    record(span);
    Object asserted = found(span.description());
    for (AttributeDescription attribute : attributes(span.description())) {
      assertThat(has(asserted, attribute.setter(), List.of(attribute))).isSameAs(asserted);
    }
    for (EventDescription event : span.description().events()) {
      assertThat(has(asserted, event.method(), event.attributes())).isSameAs(asserted);
    }
  }

  @ParameterizedTest
  @MethodSource("io.meshspan.api.CatalogSpan#all")
  void failuresNameTheExpectedAndTheRecordedSpans(CatalogSpan span) {
    String name = span.description().name();
    assertThatThrownBy(() -> found(span.description()))
        .isInstanceOf(AssertionError.class)
        .hasMessage("No " + name + " has ended. No other span has ended.");

    span.start(spans.meshspan()).close();
    for (AttributeDescription missing : span.description().optional()) {
      assertThatThrownBy(() -> has(found(span.description()), missing.setter(), List.of(missing)))
          .isInstanceOf(AssertionError.class)
          .hasMessageStartingWith("No " + name + " has\n  " + missing.key() + "=")
          .hasMessageContaining("Found 1:\n  " + name + " {");
    }
    assertThatThrownBy(() -> call(family(span.description()), "no" + capital(span)))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("Expected no " + name);
  }

  private static List<AttributeDescription> attributes(SpanDescription span) {
    return Stream.concat(span.required().stream(), span.optional().stream()).toList();
  }

  private Object family(SpanDescription span) throws Throwable {
    return call(assertThat(spans), span.familyMethod());
  }

  private Object found(SpanDescription span) throws Throwable {
    return call(family(span), span.method());
  }

  private static String capital(CatalogSpan span) {
    return capital(span.description().method());
  }

  private static String capital(String name) {
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  /** Uses the first example of each value. */
  private static Object has(Object asserted, String what, List<AttributeDescription> values)
      throws Throwable {
    return call(
        asserted,
        "has" + capital(what),
        values.stream().map(value -> value.examples().get(0)).toArray());
  }

  private static Object call(Object target, String name, Object... values) throws Throwable {
    Method method =
        Arrays.stream(target.getClass().getMethods())
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow(() -> new AssertionError(target.getClass() + " has no method " + name));
    Object[] arguments = new Object[values.length];
    for (int i = 0; i < values.length; i++) {
      arguments[i] = javaValue(method.getParameterTypes()[i], values[i]);
    }
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static Object javaValue(Class<?> type, Object value) {
    return type.isEnum()
        ? Arrays.stream(type.getEnumConstants())
            .filter(constant -> ((WireValue) constant).wireValue().equals(value))
            .findFirst()
            .orElseThrow()
        : value;
  }
}
