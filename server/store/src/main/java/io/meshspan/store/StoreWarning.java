package io.meshspan.store;

/**
 * Says that an answer is not exact.
 *
 * @param message a sentence for users
 */
public record StoreWarning(Kind kind, String message) {
  public enum Kind {
    /** A part of the store did not answer, so spans may be missing. */
    PARTIAL,
    /** The answer is an estimate from some of the spans. */
    SAMPLED
  }
}
