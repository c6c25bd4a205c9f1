package io.meshspan.store;

/**
 * A warning that a query result is incomplete or estimated.
 *
 * @param message the text to show to users
 */
public record StoreWarning(Kind kind, String message) {
  public enum Kind {
    /** Spans may be missing, for example because a shard did not answer. */
    PARTIAL,
    /** The result is estimated from a sample. */
    SAMPLED
  }
}
