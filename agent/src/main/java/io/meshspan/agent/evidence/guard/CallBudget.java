package io.meshspan.agent.evidence.guard;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * The budget of all calls into the application's code. A call costs its time, including waiting,
 * and its allocation. All calls together get 1 % of the time, and a slow callee rests in proportion
 * to its cost. A callee is named by a text for the log, such as a class's name. Thread-safe.
 */
public final class CallBudget {
  /** Each nanosecond of calls takes this many to earn. */
  private static final int EARNING_FACTOR = 100;

  /** Enough for the first reading of a large server's counters. */
  private static final long BURST = MILLISECONDS.toNanos(500);

  /** A getter that reads a value takes microseconds. */
  private static final long SLOW = MILLISECONDS.toNanos(5);

  /** What a callee's slow calls may cost before it rests, since a first call loads classes. */
  private static final long ALLOWANCE = MILLISECONDS.toNanos(50);

  private static final long MAX_REST = HOURS.toNanos(1);

  /** A megabyte makes a call slow, and ten let it rest. */
  private static final int NANOS_PER_BYTE = 5;

  /** Below this, it is not worth asking why a call took its time. */
  private static final long BRIEF = MILLISECONDS.toNanos(1);

  /** Time in native I/O cannot be told from a GC pause or a busy host, so only a part counts. */
  private static final int UNEXPLAINED_DIVISOR = 20;

  /** A longer call has hung, often on a disk. Its full cost would silence all other callees. */
  private static final long HUNG = SECONDS.toNanos(3);

  private static final int MAX_NOTICES = 20;

  private final ThreadUsage usage;
  private final Consumer<String> log;
  private final ThreadLocal<Caller> threads = ThreadLocal.withInitial(Caller::new);
  private final Map<String, Long> restsUntil = new HashMap<>();
  private final Set<String> noticed = new HashSet<>();

  /** When the calls so far, of each kind and of all kinds, will have been earned. */
  private final Map<CallKind, Long> kindPaidAt = new EnumMap<>(CallKind.class);

  private long allPaidAt;

  /** A thread after its last call. Counting its waits costs more than a getter, so it is reused. */
  private static final class Caller {
    long waits = -1;
    long at;
    long spent;
  }

  /** {@code log} takes a line about what is left out. It must not block. */
  public CallBudget(ThreadUsage usage, Consumer<String> log) {
    this.usage = usage;
    this.log = log;
    allPaidAt = usage.nanoTime();
  }

  public ThreadUsage usage() {
    return usage;
  }

  /** Whether the budget has room, and the callee does not rest. */
  public synchronized boolean admits(CallKind kind, String callee) {
    long now = usage.nanoTime();
    if ((kind.isUrgent ? kindPaidAt.getOrDefault(kind, now) : allPaidAt) - now
        > BURST * EARNING_FACTOR) {
      logOnce(
          "budget",
          "Calls into the application have used up their budget, so some counters are read later,"
              + " and some texts are left out.");
      return false;
    }
    Long until = restsUntil.get(callee);
    return until == null || until - now <= ALLOWANCE * kind.restFactor;
  }

  /** Runs an admitted call on this thread, and charges it. Returns null if the call throws. */
  public <T> T run(CallKind kind, String callee, Callable<T> call) {
    Caller last = threads.get();
    if (last.waits < 0 || usage.nanoTime() - last.at > BRIEF) {
      last.waits = usage.waits();
    }
    long bytesBefore = usage.allocatedBytes();
    long cpuBefore = usage.cpuNanos();
    long start = usage.nanoTime();
    try {
      return call.call();
    } catch (Throwable e) { // the application's code
      return null;
    } finally {
      long time = usage.nanoTime() - start;
      long bytes = Math.max(0, usage.allocatedBytes() - bytesBefore);
      if (time > BRIEF) {
        long count = usage.waits();
        long cpu = Math.min(time, usage.cpuNanos() - cpuBefore);
        time = count != last.waits ? time : Math.max(cpu, time / UNEXPLAINED_DIVISOR);
        last.waits = count;
      }
      last.spent += charge(kind, callee, time, bytes);
      last.at = usage.nanoTime();
    }
  }

  private synchronized long charge(CallKind kind, String callee, long time, long bytes) {
    long now = usage.nanoTime();
    long cost = time + bytes * NANOS_PER_BYTE;
    long debt = (cost > HUNG ? BURST / 2 : cost) * EARNING_FACTOR;
    allPaidAt = later(allPaidAt, now) + debt;
    kindPaidAt.put(kind, later(kindPaidAt.getOrDefault(kind, now), now) + debt);
    if (cost > SLOW) {
      restsUntil.values().removeIf(until -> until - now < 0);
      long allowed = ALLOWANCE * kind.restFactor;
      long owed = restsUntil.getOrDefault(callee, now) - now;
      long rest = Math.min(MAX_REST, owed + Math.min(cost, HUNG) * kind.restFactor - allowed);
      restsUntil.put(callee, now + allowed + rest);
      if (rest > SECONDS.toNanos(10)) { // a shorter rest is about the time between two calls
        logOnce(
            callee,
            ("A call of " + callee + " took " + time / 1_000_000 + " ms and allocated ")
                + (bytes / 1024 + " KiB, so it is left alone for " + rest / 1_000_000_000 + " s."));
      }
    }
    return cost;
  }

  /** The cost of all calls of the current thread, in nanoseconds. */
  public long spent() {
    return threads.get().spent;
  }

  private static long later(long one, long other) {
    return one - other > 0 ? one : other;
  }

  /** Tells the operator of a call that is given up. */
  public void onHang(String callee) {
    logOnce(callee, "A call of " + callee + " did not return. It is left alone while it hangs.");
  }

  /** Logs the first line about a topic. */
  public synchronized void logOnce(String topic, String line) {
    if (noticed.size() < MAX_NOTICES && noticed.add(topic)) {
      String end = noticed.size() < MAX_NOTICES ? "once." : "once, and no further calls are.";
      log.accept(line.replaceAll("\\p{Cntrl}", " ") + " This is logged " + end);
    }
  }
}
