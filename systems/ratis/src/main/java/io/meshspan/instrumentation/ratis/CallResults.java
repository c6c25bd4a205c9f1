package io.meshspan.instrumentation.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/** Passes the result of a call in Ratis to a callback, without changing it. */
final class CallResults {
  private CallResults() {}

  /**
   * Calls the callback once. For a future, it runs on the thread that completes the future.
   *
   * @param failure null unless the call threw
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Ratis keeps using its own future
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
