package io.meshspan.store.disk;

import io.meshspan.store.TraceVisitor.Next;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the tasks of a query in parallel and delivers their results in order. */
final class OrderedTasks {
  private static final int CORES = Runtime.getRuntime().availableProcessors();

  /**
   * The maximum number of tasks in flight. It bounds a query's memory and its share of the threads.
   */
  private static final int MAX_IN_FLIGHT = CORES + 1;

  /** Shared by all stores; idle threads end. */
  private static final ExecutorService THREADS = threads();

  private OrderedTasks() {}

  private static ExecutorService threads() {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            CORES,
            CORES,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              Thread thread = new Thread(task, "meshspan-scan");
              thread.setDaemon(true);
              return thread;
            });
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  /**
   * Runs tasks until the reader stops. Rethrows a task's exception.
   *
   * @param tasksOf called on this thread, shortly before the tasks of a source are due
   * @param reader called on this thread
   */
  static <S, T> void run(
      List<S> sources, Function<S, List<Supplier<T>>> tasksOf, Function<T, Next> reader) {
    Iterator<S> rest = sources.iterator();
    Deque<Supplier<T>> waiting = new ArrayDeque<>();
    Deque<CompletableFuture<T>> running = new ArrayDeque<>();
    try {
      do {
        while (running.size() < MAX_IN_FLIGHT && (!waiting.isEmpty() || rest.hasNext())) {
          if (waiting.isEmpty()) {
            waiting.addAll(tasksOf.apply(rest.next()));
          } else {
            running.add(CompletableFuture.supplyAsync(waiting.remove(), THREADS));
          }
        }
      } while (!running.isEmpty() && reader.apply(resultOf(running.remove())) == Next.CONTINUE);
    } finally {
      running.forEach(task -> task.cancel(false));
    }
  }

  private static <T> T resultOf(CompletableFuture<T> task) {
    try {
      return task.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
