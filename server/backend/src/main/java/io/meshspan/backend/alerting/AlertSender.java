package io.meshspan.backend.alerting;

import io.meshspan.backend.task.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts the requests of an outbox on a thread of its own, and retries until they are accepted. */
final class AlertSender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AlertSender.class);
  private static final Duration FIRST_BACKOFF = Duration.ofMillis(500);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(15);

  /** These statuses reject the body itself. A retry would block all later requests. */
  private static final Set<Integer> INVALID_BODY = Set.of(400, 413, 422);

  private final String receiver;
  private final AlertTarget target;
  private final Outbox outbox;
  private final TaskMonitor monitor;
  private final Semaphore wakeUps = new Semaphore(0);
  private final AtomicLong delivered = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();
  private final Thread thread;
  private String lastFailure = "";

  /**
   * @param receiver the name of its command-line option, without dashes
   */
  AlertSender(String receiver, AlertTarget target, Outbox outbox, TaskMonitor monitor) {
    this.receiver = receiver;
    this.target = target;
    this.outbox = outbox;
    this.monitor = monitor;
    this.thread = new Thread(this::run, "meshspan-" + receiver);
  }

  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  Outbox outbox() {
    return outbox;
  }

  /** Makes the thread check the outbox, unless it is backing off. */
  void wakeUp() {
    wakeUps.release();
  }

  private void run() {
    long backoff = FIRST_BACKOFF.toMillis();
    try {
      while (!Thread.currentThread().isInterrupted()) {
        if (trySendNext()) {
          backoff = FIRST_BACKOFF.toMillis();
        } else {
          TimeUnit.MILLISECONDS.sleep(backoff);
          backoff = Math.min(2 * backoff, MAX_BACKOFF.toMillis());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean trySendNext() throws InterruptedException {
    try {
      return sendNext();
    } catch (Error e) {
      failed.incrementAndGet();
      monitor.failed(e);
      return false;
    }
  }

  /** Sends the request that is due, or waits for one. Returns false if it must be retried. */
  private boolean sendNext() throws InterruptedException {
    try {
      wakeUps.drainPermits();
      Optional<Outbox.Request> request = outbox.next();
      if (request.isEmpty()) {
        wakeUps.acquire();
        return true;
      }
      boolean isFinal = isFinal(target.post(request.get().body()));
      if (isFinal) {
        request.get().complete().run();
      }
      return isFinal;
    } catch (IOException | RuntimeException e) {
      failed(AlertTarget.describe(e) + "; retrying until it is back");
      return false;
    }
  }

  /** Counts and logs a response. Returns false if the request must be retried. */
  private boolean isFinal(int status) {
    if (status / 100 == 2) {
      delivered.incrementAndGet();
      if (!lastFailure.isEmpty()) {
        LOG.warn("The {} at {} takes alerts again", receiver, target);
      }
      lastFailure = "";
      return true;
    }
    if (INVALID_BODY.contains(status)) {
      rejected.incrementAndGet();
      failed("status " + status + "; dropping the alert, since it does not accept this format");
      return true;
    }
    String hint = status == 401 || status == 403 ? ", which asks for other credentials" : "";
    failed("status " + status + hint + "; retrying until it is back");
    return false;
  }

  /** Counts a failure, and logs it unless it repeats the previous one. */
  private void failed(String failure) {
    failed.incrementAndGet();
    if (!failure.equals(lastFailure)) {
      LOG.warn(
          "The {} at {} does not take alerts: {}. Check --{}.",
          receiver,
          target,
          failure,
          receiver);
    }
    lastFailure = failure;
  }

  DeliveryCounts counts() {
    return new DeliveryCounts(
        receiver,
        target.toString(),
        delivered.get(),
        failed.get(),
        rejected.get() + outbox.dropped(),
        outbox.pending());
  }

  /** Waits briefly for a request in flight, so that a restart does not repeat it. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(500);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
