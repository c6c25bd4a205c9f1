package io.meshspan.sdk;

import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Flushes and closes an SDK within a time limit. Does nothing if no SDK was started. */
final class Shutdown {
  private static final Logger LOGGER = Logger.getLogger("io.meshspan.sdk");
  private static final Duration MAX_LIMIT = Duration.ofDays(1);

  /** Additional time for a slow disk to store undelivered spans. */
  private static final Duration SPOOL_GRACE = Duration.ofSeconds(3);

  private final Optional<OpenTelemetrySdk> sdk;
  private final Duration limit;
  private final AtomicBoolean closing = new AtomicBoolean();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<Runnable> undo = new CopyOnWriteArrayList<>();

  private Shutdown(Optional<OpenTelemetrySdk> sdk, Duration limit) {
    this.sdk = sdk;
    this.limit = bounded(limit);
  }

  static Shutdown of(OpenTelemetrySdk sdk, Duration limit) {
    return new Shutdown(Optional.of(sdk), limit);
  }

  static Shutdown ofNothing() {
    return new Shutdown(Optional.empty(), Duration.ZERO);
  }

  /** Avoids overflows with durations such as {@code Long.MAX_VALUE} seconds. */
  static Duration bounded(Duration limit) {
    return limit.compareTo(MAX_LIMIT) > 0 ? MAX_LIMIT : limit;
  }

  FlushResult flush(Duration timeout, Delivery delivery) {
    if (sdk.isEmpty() || !delivery.hasExporters()) {
      return new FlushResult.NotOurs();
    }
    CompletableResultCode flush = forceFlush(sdk.get());
    flush.join(Math.max(1, bounded(timeout).toNanos()), TimeUnit.NANOSECONDS);
    return flush.isDone() // false after a timeout or an interrupt
        ? delivery.outcome(flush.isSuccess())
        : new FlushResult.TimedOut();
  }

  private static CompletableResultCode forceFlush(OpenTelemetrySdk running) {
    try {
      return running.getSdkTracerProvider().forceFlush();
    } catch (RuntimeException | Error e) { // from an extension's processor
      LOGGER.log(Level.WARNING, "Flushing spans failed. The application is not affected.", e);
      return CompletableResultCode.ofFailure();
    }
  }

  /**
   * Idempotent: every call waits until the SDK is closed, or the limit has passed. Another thread
   * closes it, since processors and metric readers may block or throw.
   */
  void close() {
    if (sdk.isEmpty()) {
      return;
    }
    boolean interrupted = Thread.interrupted(); // it would end the wait, and spans would be lost
    try {
      if (closing.compareAndSet(false, true)) {
        DaemonThreads.create("meshspan-close", () -> close(sdk.get())).start();
      }
      closed.await(limit.plus(SPOOL_GRACE).toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    } catch (OutOfMemoryError e) { // no thread could start: the next call must try again
      closing.set(false);
      throw e;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void close(OpenTelemetrySdk running) {
    try {
      running.shutdown().join(limit.plus(SPOOL_GRACE).toNanos(), TimeUnit.NANOSECONDS);
    } catch (RuntimeException | Error e) { // from an extension's processor
      LOGGER.log(Level.WARNING, "Closing the SDK failed. The application is not affected.", e);
    } finally {
      try {
        undo.forEach(Runnable::run);
        RecordCaches.clear();
      } finally {
        closed.countDown();
      }
    }
  }

  /**
   * Adds a step that undoes a change to the JVM, which would keep the application's class loader
   * alive. It runs once the SDK is closed, on a thread without frames of the application.
   */
  void afterwards(Runnable step) {
    undo.add(step);
  }

  /** Registers a shutdown hook that closes the SDK. */
  void atExit() {
    Thread closing =
        DaemonThreads.create(
            "meshspan-shutdown",
            () -> {
              ShutdownLogHandler.begin();
              close();
            });
    try {
      Runtime.getRuntime().addShutdownHook(closing);
      afterwards(() -> removeHook(closing));
    } catch (IllegalStateException e) {
      // The JVM is shutting down: spans are lost unless the application closes the SDK.
    }
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down: the hook runs, or has run.
    }
  }

  boolean isClosed() {
    return closing.get();
  }
}
