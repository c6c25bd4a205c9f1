package io.meshspan.api.core;

/**
 * {@link TypedSpan#run} and {@link TypedSpan#call} without their exception type, which Kotlin
 * cannot infer. Those methods have a low priority for Kotlin's compiler, so it reads {@code
 * span.run { }} as {@code span.getRun().invoke { }}.
 *
 * <p>An overload would be simpler, but makes the call ambiguous in Groovy and Scala 2.
 */
public final class KotlinCalls {
  private KotlinCalls() {}

  /** {@link TypedSpan#run} of one span. */
  public interface Run<S> {
    /** Runs the action and closes the span. */
    void invoke(TypedSpan.Action<S, RuntimeException> action);
  }

  /** {@link TypedSpan#call} of one span. */
  public interface Call<S> {
    /** Calls the operation, closes the span and returns the result. */
    <T> T invoke(TypedSpan.Operation<S, T, RuntimeException> operation);
  }
}
