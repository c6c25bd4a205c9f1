package io.meshspan.agent.evidence;

import java.util.function.BiConsumer;

/**
 * A call at the entry of a method. Unlike a system's hooks, it works in every class loader, in the
 * JDK, and in old class files. A class that lacks the method is left alone.
 *
 * @param parameters the start of the method's descriptor, such as {@code (I)}
 * @param listener receives {@code this} (null in a static method), and the argument; several
 *     arguments as an array. What it throws is suppressed.
 * @param tapsReturn whether the listener also receives two nulls when the method returns normally
 */
public record MethodTap(
    String className,
    String method,
    String parameters,
    BiConsumer<Object, Object> listener,
    boolean tapsReturn) {
  /** A tap of only the entry. */
  public MethodTap(
      String className, String method, String parameters, BiConsumer<Object, Object> listener) {
    this(className, method, parameters, listener, false);
  }
}
