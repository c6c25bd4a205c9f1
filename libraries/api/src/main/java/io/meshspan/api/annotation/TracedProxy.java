package io.meshspan.api.annotation;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A proxy that records annotated methods of an interface as spans, and delegates all others. For
 * {@code Meshspan.traced}.
 */
public final class TracedProxy implements InvocationHandler {
  private final Object target;
  private final Map<Method, TracedMethod> traced;

  /** Accessible methods: the proxy receives other {@code Method} instances. */
  private final Map<Method, Method> accessible;

  private TracedProxy(
      Object target, Map<Method, TracedMethod> traced, Map<Method, Method> accessible) {
    this.target = target;
    this.traced = traced;
    this.accessible = accessible;
  }

  /**
   * Wraps an object.
   *
   * @param spans the object whose methods return the families
   * @param type the interface
   * @param target the object to trace
   * @throws IllegalArgumentException if the type is not an interface, or if an annotation does not
   *     match the registry
   */
  public static <T> T of(Object spans, Class<T> type, T target) {
    Objects.requireNonNull(target, "target");
    if (!type.isInterface()) {
      throw new IllegalArgumentException(
          type.getName()
              + " is not an interface; classes can only be traced by the agent or Spring");
    }
    TypedApi api = new TypedApi(spans);
    Map<Method, TracedMethod> traced = new HashMap<>();
    Map<Method, Method> accessible = new HashMap<>();
    List<String> problems = new ArrayList<>();
    for (Method method : type.getMethods()) {
      if (!Modifier.isStatic(method.getModifiers())) {
        annotated(method, target.getClass())
            .ifPresent(
                declared ->
                    TracedMethod.of(api, declared, problems)
                        .ifPresent(tracedMethod -> traced.put(method, tracedMethod)));
      }
      accessible.put(method, makeAccessible(method));
    }
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", problems));
    }
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            new TracedProxy(target, traced, accessible)));
  }

  /** The annotated method of the interface, or else of the implementing class. */
  private static Optional<Method> annotated(Method method, Class<?> implementation) {
    if (method.isAnnotationPresent(Traced.class)) {
      return Optional.of(method);
    }
    try {
      Method own = implementation.getMethod(method.getName(), method.getParameterTypes());
      return Optional.of(own).filter(m -> m.isAnnotationPresent(Traced.class));
    } catch (NoSuchMethodException e) { // classes of lambdas have no accessible methods
      return Optional.empty();
    }
  }

  /** Allows calls to non-public interfaces, if their module permits it. */
  private static Method makeAccessible(Method method) {
    if (!method.trySetAccessible()) {
      throw new IllegalArgumentException(
          method + " is not accessible; open its package to this module");
    }
    return method;
  }

  @Override
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    TracedMethod tracedMethod = traced.get(method);
    if (tracedMethod != null) {
      return tracedMethod.call(arguments, () -> callTarget(method, arguments));
    }
    if (method.getDeclaringClass() == Object.class && method.getName().equals("equals")) {
      return target.equals(unwrapped(arguments[0]));
    }
    return callTarget(method, arguments);
  }

  private Object callTarget(Method method, Object[] arguments) throws Throwable {
    try {
      return accessible.getOrDefault(method, method).invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause(); // the application's exception, unchanged
    }
  }

  /** A traced object is equal to what its target is equal to, traced or not. */
  private static Object unwrapped(Object other) {
    if (other != null
        && Proxy.isProxyClass(other.getClass())
        && Proxy.getInvocationHandler(other) instanceof TracedProxy proxy) {
      return proxy.target;
    }
    return other;
  }
}
