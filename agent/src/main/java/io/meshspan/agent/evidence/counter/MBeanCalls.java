package io.meshspan.agent.evidence.counter;

import io.meshspan.agent.evidence.guard.CallBudget;
import io.meshspan.agent.evidence.guard.CallKind;
import io.meshspan.agent.evidence.plain.PlainAttributes;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Runs the application's getters on the reading thread, which another thread may give up if one
 * hangs. The abandoned thread touches no state again, so its successor needs no lock.
 */
final class MBeanCalls {
  /** Counted in polls, so that a pause of the JVM is no hang. */
  private static final int MAX_POLLS = 2;

  private static final int MAX_HANGING = 8;

  /** Enough for the attributes of any ordinary MBean. */
  private static final int MAX_FIRST_READINGS = 64;

  private final AtomicReference<Callable<?>> current = new AtomicReference<>();
  private final Set<ObjectName> hanging = ConcurrentHashMap.newKeySet();
  final CallBudget budget;
  private volatile ObjectName called;
  private volatile String callee;
  private Callable<?> watched;
  private int polls;
  private int firstReadings;

  /** Ends a thread whose call has returned after all. */
  static final class Abandoned extends RuntimeException {}

  MBeanCalls(CallBudget budget) {
    this.budget = budget;
  }

  /** Returns null if the call is refused or fails, or an earlier one of that MBean still hangs. */
  <T> T call(CallKind kind, String callee, ObjectName name, Callable<T> call) {
    return budget.admits(kind, callee) ? run(kind, callee, name, call) : null;
  }

  private <T> T run(CallKind kind, String callee, ObjectName name, Callable<T> call) {
    if (hanging.contains(name)) {
      return null;
    }
    called = name;
    this.callee = callee;
    current.set(call);
    T result;
    try {
      result = budget.run(kind, callee, call);
    } catch (OutOfMemoryError e) { // while it was measured
      result = null;
    }
    if (!current.compareAndSet(call, null)) {
      hanging.remove(name);
      throw new Abandoned();
    }
    return result;
  }

  /**
   * Reads an attribute of an unknown MBean, without calling its getter. Returns a value as by
   * {@link MBeanValue#detach}, or {@link PlainAttributes#NOT_PLAIN}.
   */
  Object readPlain(MBeanServer server, ObjectName name, String attribute) {
    boolean isAdmitted = budget.admits(CallKind.INSPECTION, "MBean " + name);
    return isAdmitted ? interpret(server, name, attribute) : null;
  }

  /** Starts the first readings of an MBean whose inspection the budget has admitted. */
  void beginInspection() {
    firstReadings = 0;
  }

  /**
   * Like {@link #readPlain}, but it may overdraw the budget. A later reading only delays a report,
   * while a later baseline hides all that has changed until then.
   */
  Object readFirst(MBeanServer server, ObjectName name, String attribute) {
    return firstReadings++ < MAX_FIRST_READINGS
        ? interpret(server, name, attribute)
        : readPlain(server, name, attribute);
  }

  private Object interpret(MBeanServer server, ObjectName name, String attribute) {
    Callable<Object> call = () -> MBeanValue.detach(PlainAttributes.read(server, name, attribute));
    Object value = run(CallKind.INSPECTION, "MBean " + name, name, call);
    if (PlainAttributes.NOT_PLAIN.equals(value)) {
      budget.logOnce(
          "plain",
          ("Some attributes of MBeans are not plain counters, such as " + attribute + " of " + name)
              + ". They are read only if a profile lists their MBeans under mbeans.");
    }
    return value;
  }

  /** Returns true if it has just given up the reading thread. Call it once a second. */
  boolean abandonIfHanging() {
    Callable<?> call = current.get();
    ObjectName name = called;
    polls = call != null && call.equals(watched) ? polls + 1 : 0;
    watched = call;
    if (polls < MAX_POLLS || hanging.size() >= MAX_HANGING) {
      return false;
    }
    hanging.add(name);
    if (current.compareAndSet(call, null)) {
      budget.onHang(callee);
      return true;
    }
    hanging.remove(name);
    return false;
  }

  boolean mayInspect() {
    return !isDamaged() && budget.admits(CallKind.INSPECTION, "");
  }

  /** Whether so many threads hang that only vital counters are worth another. */
  boolean isDamaged() {
    return hanging.size() >= MAX_HANGING / 2;
  }
}
