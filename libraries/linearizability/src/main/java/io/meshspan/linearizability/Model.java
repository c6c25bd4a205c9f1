package io.meshspan.linearizability;

import java.util.Optional;

/**
 * The sequential behavior of one key. It is called from several threads.
 *
 * @param <S> the state: immutable, with {@code equals} and {@code hashCode}
 */
@FunctionalInterface
public interface Model<S> {
  /**
   * Returns the state after the operation, or empty if the operation is impossible in this state. A
   * built-in {@code read}, or an operation with the outcome {@code MISMATCH}, must keep the state.
   */
  Optional<S> apply(S state, Operation operation);
}
