package io.meshspan.api.propagation;

import io.opentelemetry.context.Context;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * Propagates the current span to other threads: pools, schedulers and virtual threads. Between
 * processes, use {@link TraceContext}.
 *
 * <pre>{@code
 * ExecutorService workers = ContextCarrier.executor(Executors.newFixedThreadPool(4));
 * workers.submit(() -> …);        // runs in the span that was current at submit()
 * }</pre>
 *
 * <p>The task sees the span as current and can start child spans, even if the span has ended. The
 * thread's own context is restored afterwards.
 */
public final class ContextCarrier {
  private ContextCarrier() {}

  /** Wraps an executor so that each task runs in the context in which it was submitted. */
  public static Executor executor(Executor executor) {
    return Context.taskWrapping(executor);
  }

  /** Like {@link #executor(Executor)}. Shutting it down shuts down the given executor. */
  public static ExecutorService executor(ExecutorService executor) {
    return Context.taskWrapping(executor);
  }

  /** Like {@link #executor(Executor)}. Shutting it down shuts down the given executor. */
  public static ScheduledExecutorService executor(ScheduledExecutorService executor) {
    return Context.taskWrapping(executor);
  }

  /** Wraps a task to run in the current context. */
  public static Runnable runnable(Runnable task) {
    return Context.current().wrap(task);
  }

  /** Wraps a callable to run in the current context. */
  public static <T> Callable<T> callable(Callable<T> call) {
    return Context.current().wrap(call);
  }

  /** Wraps a supplier to run in the current context. */
  public static <T> Supplier<T> supplier(Supplier<T> supplier) {
    return Context.current().wrapSupplier(supplier);
  }

  /**
   * Wraps a stage so that all callbacks added to it, and to stages derived from it, run in the
   * current context, on whichever thread it completes.
   *
   * <p>Callbacks on the result of {@code toCompletableFuture()} do not.
   */
  public static <T> CompletionStage<T> stage(CompletionStage<T> stage) {
    return ContextPropagatingStage.of(stage, Context.current());
  }
}
