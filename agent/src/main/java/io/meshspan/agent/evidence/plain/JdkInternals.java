package io.meshspan.agent.evidence.plain;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** What the JDK has no API for. Where this fails, no attribute counts as plain. */
public final class JdkInternals {
  /** Where the JDK's, Tomcat's and Jetty's wrappers keep the object with the getters. */
  private static final List<String> WRAPPED = List.of("resource", "managedResource", "_managed");

  private JdkInternals() {}

  /** Opens the JDK's packages to the agent's own module. The application gains no access. */
  public static void open(Instrumentation instrumentation) {
    open(instrumentation, Object.class, "jdk.internal.misc", "java.util.concurrent.locks");
    open(
        instrumentation,
        MBeanServer.class,
        "com.sun.jmx.mbeanserver",
        "com.sun.jmx.interceptor",
        "javax.management.modelmbean");
  }

  /** Opens packages of a class's module in the same way. */
  public static void open(Instrumentation instrumentation, Class<?> member, String... packages) {
    Map<String, Set<Module>> opens = new HashMap<>();
    for (String each : packages) {
      if (member.getModule().getPackages().contains(each)) {
        opens.put(each, Set.of(JdkInternals.class.getModule()));
      }
    }
    instrumentation.redefineModule(
        member.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
  }

  /** The object that is registered, or that the registered one wraps. */
  static Object objectOf(MBeanServer server, ObjectName name) throws ReflectiveOperationException {
    Object interceptor = valueOf(server.getClass().getDeclaredField("mbsInterceptor"), server);
    Method lookup = interceptor.getClass().getDeclaredMethod("getMBean", ObjectName.class);
    lookup.setAccessible(true);
    Object mbean = lookup.invoke(interceptor, name);
    if (mbean instanceof StandardMBean standard) {
      if (JdkMethods.isOverridden(standard, "getImplementation")) {
        throw new NotPlainException();
      }
      return standard.getImplementation();
    }
    for (String each : WRAPPED) {
      Field field = Member.findField(mbean.getClass(), each);
      Object wrapped = field == null ? null : valueOf(field, mbean);
      if (wrapped != null) {
        return wrapped;
      }
    }
    return mbean;
  }

  static Object stateOf(AbstractQueuedSynchronizer lock) throws ReflectiveOperationException {
    return valueOf(AbstractQueuedSynchronizer.class.getDeclaredField("state"), lock);
  }

  private static Object valueOf(Field field, Object target) throws IllegalAccessException {
    field.setAccessible(true);
    return field.get(target);
  }

  static boolean isInitialized(Class<?> type) throws ReflectiveOperationException {
    Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
    Object instance = unsafe.getMethod("getUnsafe").invoke(null);
    return !(boolean) unsafe.getMethod("shouldBeInitialized", Class.class).invoke(instance, type);
  }
}
