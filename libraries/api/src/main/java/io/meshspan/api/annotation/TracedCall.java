package io.meshspan.api.annotation;

import io.meshspan.api.core.TypedSpan;
import java.util.concurrent.CompletionStage;

/**
 * A running call of a method with {@link Traced}. Its span is current until {@link #end}, which
 * must be called on the same thread.
 */
public final class TracedCall {
  /** For a method whose annotations do not match the registry. */
  static final TracedCall UNTRACED = new TracedCall(null, false);

  private final TypedSpan<?> span;
  private final boolean isAsync;

  TracedCall(TypedSpan<?> span, boolean isAsync) {
    this.span = span;
    this.isAsync = isAsync;
  }

  /**
   * Ends the span, or lets the returned stage end it. Never throws.
   *
   * @param result the method's result
   * @param failure the exception that it threw; null if it returned
   */
  public void end(Object result, Throwable failure) {
    if (span == null) {
      return;
    }
    if (failure != null) {
      span.failed(failure).close();
    } else if (isAsync) {
      span.callAsync(current -> (CompletionStage<?>) result);
    } else {
      span.close();
    }
  }
}
