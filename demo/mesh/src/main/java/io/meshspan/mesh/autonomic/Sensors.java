package io.meshspan.mesh.autonomic;

import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads the sensors on a separate thread, so that one that hangs fails the cycle but does not stop
 * the loop. Until it returns, later readings time out too.
 */
final class Sensors {
  private static final long IDLE_SECONDS = 30;

  private final ManagedNode node;
  private final Duration timeout;
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Sensors::daemon);

  Sensors(ManagedNode node, Duration timeout) {
    this.node = node;
    this.timeout = timeout;
    thread.allowCoreThreadTimeOut(true); // so that it need not be closed
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "sensors");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * @throws IllegalStateException if a sensor fails or does not answer in time
   */
  List<Reading> read() {
    Future<List<Reading>> readings = thread.submit(Context.current().wrap(node::read));
    try {
      return readings.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a sensor failed: " + e.getCause(), e.getCause());
    } catch (TimeoutException e) {
      throw new IllegalStateException(
          "the sensors did not answer within " + timeout.toMillis() + " ms", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } finally {
      readings.cancel(true);
    }
  }
}
