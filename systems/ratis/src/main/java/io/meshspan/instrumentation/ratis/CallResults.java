package io.meshspan.instrumentation.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/** Passes the outcome of one of Ratis's calls to a callback, without changing it. */
final class Outcomes {
  private Outcomes() {}

  /**
   * Calls back once: now, or when the result is a future, on the thread that completes it.
   *
   * @param failure null unless the call threw
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Ratis goes on with its own future
  static void report(Object result, Throwable failure, BiConsumer<Object, Throwable> callback) {
    if (failure == null && result instanceof CompletableFuture<?> future) {
      future.whenComplete((value, thrown) -> callback.accept(value, causeOf(thrown)));
    } else {
      callback.accept(result, failure);
    }
  }

  private static Throwable causeOf(Throwable thrown) {
    return thrown instanceof CompletionException && thrown.getCause() != null
        ? thrown.getCause()
        : thrown;
  }
}
