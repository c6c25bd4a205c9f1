package io.meshspan.agent.evidence.plain;

import java.io.IOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import javax.management.DynamicMBean;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads an MBean's attribute if its getter is plain. Thread-safe. */
public final class PlainAttributes {
  /** The value of an attribute whose getter would have to be called. */
  public static final Object NOT_PLAIN = new Object();

  private PlainAttributes() {}

  /**
   * Returns the value or {@link #NOT_PLAIN}. It may ask class loaders, so the call must be guarded.
   * Throws if the MBean is gone, or where the getter would throw.
   */
  public static Object read(MBeanServer server, ObjectName name, String attribute)
      throws InvocationTargetException, IOException {
    try {
      Object object = JdkInternals.objectOf(server, name);
      if (object instanceof ObservedObject observed) {
        return evaluated(follow(observed.target().get(), attribute));
      }
      Method getter = getterOf(object, attribute, "get", "is");
      if (getter != null) {
        Object value = new Interpreter().call(Member.of(getter), object);
        return getter.getReturnType() == boolean.class
            ? Arithmetic.as('Z', (Number) value)
            : evaluated(value);
      }
      Member general = Member.of(DynamicMBean.class.getMethod("getAttribute", String.class));
      return evaluated(new Interpreter().call(general, object, attribute));
    } catch (InvocationTargetException e) {
      throw e;
    } catch (NotPlainException
        | ReflectiveOperationException
        | InaccessibleObjectException
        | SecurityException
        | LinkageError e) {
      return NOT_PLAIN;
    }
  }

  /** Any other number may compute its value with the application's code. */
  private static Object evaluated(Object value) throws ReflectiveOperationException, IOException {
    return value instanceof Number && !value.getClass().getPackageName().matches("java.(lang|math)")
        ? new Interpreter().call(Member.of(Number.class.getMethod("doubleValue")), value)
        : value;
  }

  /** Null if this object lacks a step, as an executor of virtual threads lacks a queue. */
  private static Object follow(Object start, String path)
      throws ReflectiveOperationException, IOException {
    Object value = start;
    for (String step : path.split("\\.", -1)) {
      Method getter = value == null ? null : getterOf(value, step, "get", "");
      value = getter == null ? null : new Interpreter().call(Member.of(getter), value);
    }
    return value;
  }

  /** Drops what the application's classes hold of the agent, so that it can be unloaded. */
  public static void release() {
    Bytecode.clearCache();
  }

  /** Null if there is none. Tomcat's and Jetty's attributes begin in lower case. */
  private static Method getterOf(Object object, String attribute, String... prefixes) {
    String property = Character.toUpperCase(attribute.charAt(0)) + attribute.substring(1);
    for (String prefix : prefixes) {
      try {
        return object.getClass().getMethod(prefix.isEmpty() ? attribute : prefix + property);
      } catch (NoSuchMethodException e) {
        // The other prefix may fit.
      }
    }
    return null;
  }
}
