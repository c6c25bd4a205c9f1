package io.meshspan.query;

import java.time.Duration;

/** The time limit of a query. Not thread-safe. */
public final class Deadline {
  private final long nanos;
  private final long startedNanos = System.nanoTime();
  private long pausedNanos;

  public Deadline(Duration time) {
    this.nanos = time.toNanos();
  }

  public boolean isExpired() {
    return System.nanoTime() - startedNanos - pausedNanos > nanos;
  }

  /** An action, such as sending a result, that may throw a checked exception. */
  public interface Sending<E extends Exception> {
    void send() throws E;
  }

  /** Runs an action with the deadline paused, such as sending results to a slow client. */
  public <E extends Exception> void pauseDuring(Sending<E> sending) throws E {
    long since = System.nanoTime();
    sending.send();
    pausedNanos += System.nanoTime() - since;
  }
}
