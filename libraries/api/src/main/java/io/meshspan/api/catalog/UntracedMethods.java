package io.meshspan.api.catalog;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds annotated methods that nothing in this process can trace. The agent extension reaches all
 * methods, Spring those that a subclass can override, and {@code Meshspan.traced} those of
 * interfaces.
 */
public final class UntracedMethods {
  /** The resource in which the annotation processor lists the classes with such annotations. */
  public static final String INDEX = "META-INF/meshspan/traced-classes";

  private static final String STARTER = "io.meshspan.spring.TracedMethodPostProcessor";
  private static final int MAX_NAMED = 5;

  private UntracedMethods() {}

  /** Returns one warning about all of them; empty if there are none. Never throws. */
  public static Optional<String> warning(Class<? extends Annotation> traced) {
    List<String> names = new ArrayList<>();
    if (!ClassPathIndex.hasAgent()) {
      ClassPathIndex.read(INDEX, ClassPathIndex.loaders())
          .forEach(
              (name, loader) ->
                  ClassPathIndex.find(name, loader)
                      .ifPresent(type -> names.addAll(untraced(type, traced, loader))));
    }
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "@Traced has no effect on "
            + String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
            + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "")
            + ". Run with Meshspan's agent extension, or declare the method in an interface"
            + " and wrap the object with meshspan.traced(Type.class, object).");
  }

  private static List<String> untraced(
      Class<?> type, Class<? extends Annotation> traced, ClassLoader loader) {
    boolean hasSpring = ClassPathIndex.find(STARTER, loader).isPresent();
    try {
      return Stream.of(type.getDeclaredMethods())
          .filter(method -> method.isAnnotationPresent(traced) && !canBeProxied(method, hasSpring))
          .map(method -> type.getName() + "." + method.getName())
          .distinct()
          .sorted()
          .toList();
    } catch (LinkageError | RuntimeException e) { // such as a missing optional dependency
      return List.of();
    }
  }

  private static boolean canBeProxied(Method method, boolean hasSpring) {
    Class<?> type = method.getDeclaringClass();
    return (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0
        && (hasSpring
            || Modifier.isAbstract(type.getModifiers()) // a subclass may add the interface
            || Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getInterfaces()))
                .flatMap(each -> Stream.of(each.getMethods()))
                .anyMatch(each -> each.getName().equals(method.getName())));
  }
}
