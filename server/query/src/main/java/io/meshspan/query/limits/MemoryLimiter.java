package io.meshspan.query.limits;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Limits how many queries read whole traces from disk at the same time. Others wait, and urgent
 * ones go first. Thread-safe.
 */
public final class MemoryLimiter {
  /** Memory for one query: a trace of 100,000 spans, and one that is being filtered. */
  private static final long QUERY_BYTES = 128L << 20;

  /** The heap that is reserved for everything except these queries. */
  private static final long RESERVED_BYTES = 64L << 20;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final int permits;
  private final Duration timeout;
  private final Semaphore large;
  private final Semaphore small;
  private final Semaphore never = new Semaphore(0);
  private final boolean allowsSmall;
  private final AtomicInteger urgentWaiters = new AtomicInteger();

  private MemoryLimiter(int permits, int small, Duration timeout) {
    this.permits = permits;
    this.timeout = timeout;
    this.large = new Semaphore(permits, true);
    this.small = new Semaphore(small, true);
    this.allowsSmall = small > 0;
  }

  /**
   * Creates a limiter.
   *
   * @param permits number of concurrent queries, 1 or more
   * @param timeout how long others wait
   */
  public static MemoryLimiter of(int permits, Duration timeout) {
    return new MemoryLimiter(permits, permits, timeout);
  }

  /** Creates a limiter for the maximum heap size of this JVM. */
  public static MemoryLimiter ofThisJvm() {
    long rest = Runtime.getRuntime().maxMemory() - RESERVED_BYTES;
    int permits = (int) Math.min(rest / QUERY_BYTES, Integer.MAX_VALUE);
    return new MemoryLimiter(Math.max(1, permits), permits, TIMEOUT);
  }

  /** Returns a limiter without a limit, for traces that are already in memory. */
  public static MemoryLimiter unlimited() {
    return of(Integer.MAX_VALUE, TIMEOUT);
  }

  boolean tryEnter() {
    return large.tryAcquire();
  }

  /**
   * Waits for a permit.
   *
   * @throws MemoryLimitException after the timeout
   * @throws CancellationException when the client has disconnected
   */
  void enter(Cancellation client) {
    int own = client.isUrgent() ? 1 : 0;
    urgentWaiters.addAndGet(own);
    try {
      await(() -> own == 0 && urgentWaiters.get() > 0 ? never : large, client);
    } finally {
      urgentWaiters.addAndGet(-own);
    }
  }

  void leave() {
    large.release();
  }

  /**
   * Runs a short query without a permit, for results that may be small. Returns empty if the heap
   * is too small for that.
   *
   * @throws MemoryLimitException after the timeout
   * @throws CancellationException when the client has disconnected
   */
  <T> Optional<T> readSmall(Cancellation client, Supplier<Optional<T>> reading) {
    if (!allowsSmall) {
      return Optional.empty();
    }
    await(() -> small, client);
    try {
      return reading.get();
    } finally {
      small.release();
    }
  }

  private void await(Supplier<Semaphore> semaphore, Cancellation client) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (!semaphore.get().tryAcquire(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        if (!client.isActive()) {
          throw new CancellationException("the client no longer waits for the response");
        }
        if (System.nanoTime() > end) {
          throw new MemoryLimitException(permits);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the backend is stopping");
    }
  }
}
