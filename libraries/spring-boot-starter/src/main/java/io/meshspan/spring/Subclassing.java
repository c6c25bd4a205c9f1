package io.meshspan.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.springframework.util.ClassUtils;

/**
 * Decides whether a proxy can stand in for a bean. Spring's proxy is a subclass with empty fields,
 * which a final method or a reader of a field would see instead of the bean's.
 */
final class Subclassing {
  private Subclassing() {}

  /** Returns what prevents a proxy, as a clause for a log message. */
  static Optional<String> obstacle(Class<?> beanClass) {
    Class<?> type = ClassUtils.getUserClass(beanClass);
    if (Proxy.isProxyClass(type) || ClassUtils.isLambdaClass(type)) { // proxied by interfaces
      return Optional.empty();
    }
    if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
      return Optional.of(type.getName() + " is a final or sealed class");
    }
    for (Field field : type.getFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        return Optional.of(type.getName() + " has the public field " + field.getName());
      }
    }
    for (Class<?> each = type; each != Object.class; each = each.getSuperclass()) {
      for (Method method : each.getDeclaredMethods()) {
        if (isFinalAndCalledFromOutside(method.getModifiers())) {
          return Optional.of(type.getName() + " has the final method " + method.getName());
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isFinalAndCalledFromOutside(int modifiers) {
    return Modifier.isFinal(modifiers)
        && (modifiers & (Modifier.STATIC | Modifier.PRIVATE | Modifier.PROTECTED)) == 0;
  }
}
