package io.meshspan.query;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many queries read whole traces from disk at the same time. Others wait. Thread-safe.
 */
public final class MemoryLimiter {
  /** Memory for one query: a trace of 100,000 spans, and one that is being filtered. */
  private static final long QUERY_BYTES = 128L << 20;

  /** The heap that is reserved for everything except these queries. */
  private static final long RESERVED_BYTES = 64L << 20;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final int permits;
  private final Duration timeout;
  private final Semaphore large;
  private final Semaphore small;
  private final boolean allowsSmall;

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
    await(large, client);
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
    await(small, client);
    try {
      return reading.get();
    } finally {
      small.release();
    }
  }

  private void await(Semaphore semaphore, Cancellation client) {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (!semaphore.tryAcquire(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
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
