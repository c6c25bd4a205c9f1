package io.meshspan.agent.evidence.log;

import java.lang.reflect.Method;

/** Calls a public method without parameters, in any class loader, and keeps no loader alive. */
final class Getter extends ClassValue<Method> {
  private final String name;

  Getter(String name) {
    this.name = name;
  }

  /** Returns null if the target is null. */
  Object of(Object target) {
    try {
      return target == null ? null : get(target.getClass()).invoke(target);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether a class of this package implements the method, and not a subclass elsewhere. */
  boolean isImplementedIn(String packagePrefix, Object target) {
    return get(target.getClass()).getDeclaringClass().getName().startsWith(packagePrefix);
  }

  @Override
  protected Method computeValue(Class<?> type) {
    try {
      Method method = type.getMethod(name);
      try {
        method.trySetAccessible();
      } catch (SecurityException e) {
        // The method of a public class can be called anyway.
      }
      return method;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }
}
