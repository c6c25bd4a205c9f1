package io.meshspan.instrumentation.ratis;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Forwards all calls to an object of Ratis, and reports some of them to a listener. It is a dynamic
 * proxy because the interfaces differ between versions and transports.
 */
final class ObservingProxy implements InvocationHandler {
  private final Object target;
  private final Listener listener;

  private ObservingProxy(Object target, Listener listener) {
    this.target = target;
    this.listener = listener;
  }

  /** Returns a proxy with all public interfaces of the target. */
  static <T> T create(Class<T> type, T target, Listener listener) {
    Set<Class<?>> interfaces = new LinkedHashSet<>(List.of(type));
    for (Class<?> each = target.getClass(); each != null; each = each.getSuperclass()) {
      Arrays.stream(each.getInterfaces())
          .filter(candidate -> Modifier.isPublic(candidate.getModifiers()))
          .forEach(interfaces::add);
    }
    return type.cast(
        Proxy.newProxyInstance(
            target.getClass().getClassLoader(),
            interfaces.toArray(Class<?>[]::new),
            new ObservingProxy(target, listener)));
  }

  /** Returns the target of a proxy of this class. Any other object is returned as it is. */
  static Object targetOf(Object object) {
    return object != null
            && Proxy.isProxyClass(object.getClass())
            && Proxy.getInvocationHandler(object) instanceof ObservingProxy observer
        ? observer.target
        : object;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    boolean hasOneArgument = arguments != null && arguments.length == 1;
    if (hasOneArgument && method.getName().equals("equals")) {
      return target.equals(targetOf(arguments[0]));
    }
    BiConsumer<Object, Throwable> callback = hasOneArgument ? listener.calling(arguments[0]) : null;
    Object result = null;
    Throwable failure = null;
    try {
      result = method.invoke(target, arguments);
      return result;
    } catch (InvocationTargetException e) {
      failure = e.getCause();
      throw failure;
    } finally {
      if (callback != null) {
        CallResults.report(result, failure, callback);
      }
    }
  }

  /** Receives each call with one argument. Must not throw. */
  @FunctionalInterface
  interface Listener {
    /** Returns the callback for the call's outcome; null to ignore the call. */
    BiConsumer<Object, Throwable> calling(Object argument);
  }
}
