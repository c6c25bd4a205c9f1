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
      Method getter = getterOf(object, attribute);
      if (getter != null) {
        Object value = new Interpreter().call(Member.of(getter), object);
        return getter.getReturnType() == boolean.class ? Arithmetic.as('Z', (Number) value) : value;
      }
      Member general = Member.of(DynamicMBean.class.getMethod("getAttribute", String.class));
      return new Interpreter().call(general, object, attribute);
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

  /** Drops what the application's classes hold of the agent, so that it can be unloaded. */
  public static void release() {
    Bytecode.clearCache();
  }

  /** Null if there is none. Tomcat's and Jetty's attributes begin in lower case. */
  private static Method getterOf(Object object, String attribute) {
    String property = Character.toUpperCase(attribute.charAt(0)) + attribute.substring(1);
    for (String prefix : new String[] {"get", "is"}) {
      try {
        return object.getClass().getMethod(prefix + property);
      } catch (NoSuchMethodException e) {
        // The other prefix may fit.
      }
    }
    return null;
  }
}
