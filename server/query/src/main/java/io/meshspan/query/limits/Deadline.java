package io.meshspan.query.limits;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The time limit of a query. Not thread-safe. */
public final class Deadline {
  /** The longest that a query waits for a processor, as a multiple of its limit. */
  private static final int MAX_STRETCH = 6;

  private final long nanos;
  private final LongSupplier clock;
  private final LongSupplier workClock;
  private final long startedWork;
  private long started;
  private long due;

  /** Expires after this time. */
  public Deadline(Duration time) {
    this(time, System::nanoTime, System::nanoTime);
  }

  Deadline(Duration time, LongSupplier clock, LongSupplier workClock) {
    this.clock = clock;
    this.workClock = workClock;
    nanos = time.toNanos();
    due = nanos;
    startedWork = workClock.getAsLong();
    started = clock.getAsLong();
  }

  /**
   * Also waits until this process has had as much processor time. So on an overloaded machine, a
   * result is later, but no less complete.
   */
  public static Deadline ofProcessorTime(Duration time) {
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    return new Deadline(time, System::nanoTime, system::getProcessCpuTime);
  }

  public boolean isExpired() {
    long elapsed = clock.getAsLong() - started;
    if (elapsed > due) {
      long left = nanos - (workClock.getAsLong() - startedWork);
      due = Math.min(elapsed + left, MAX_STRETCH * nanos);
    }
    return elapsed > due;
  }

  /** An action, such as sending a result, that may throw a checked exception. */
  public interface Sending<E extends Exception> {
    void send() throws E;
  }

  /** Runs an action with the deadline paused, such as sending results to a slow client. */
  public <E extends Exception> void pauseDuring(Sending<E> sending) throws E {
    long since = clock.getAsLong();
    sending.send();
    started += clock.getAsLong() - since;
  }
}
