package io.meshspan.agent.evidence.guard;

import java.lang.reflect.Proxy;

/** A public method without parameters, which a subclass may override. Keeps no class alive. */
public final class Overridable extends ClassValue<Class<?>> {
  private static final Overridable ID = new Overridable("getId");
  private static final Overridable CONTEXT_LOADER = new Overridable("getContextClassLoader");

  private final String method;

  public Overridable(String method) {
    this.method = method;
  }

  /** The class whose code a call would run. */
  public Class<?> implementer(Object target) {
    return get(target.getClass());
  }

  /** Whether a call would run the JDK's code. */
  boolean isJdkCode(Object target) {
    return isOfJdk(implementer(target));
  }

  public static boolean isOfJdk(Class<?> type) {
    String module = type.getModule().getName();
    return module != null
        && (module.startsWith("java.") || module.startsWith("jdk."))
        && !Proxy.isProxyClass(type); // it is in a module jdk.proxyN, and calls the application
  }

  /** The thread's ID, or a substitute that is larger than any. */
  public static long idOf(Thread thread) {
    return thread.getClass() == Thread.class || ID.isJdkCode(thread)
        ? thread.getId()
        : Long.MAX_VALUE - System.identityHashCode(thread);
  }

  /** Null if the thread has no context class loader, or computes it. */
  public static ClassLoader contextLoaderOf(Thread thread) {
    return CONTEXT_LOADER.isJdkCode(thread) ? thread.getContextClassLoader() : null;
  }

  @Override
  protected Class<?> computeValue(Class<?> type) {
    try {
      return type.getMethod(method).getDeclaringClass();
    } catch (NoSuchMethodException | LinkageError | SecurityException e) {
      return type;
    }
  }
}
