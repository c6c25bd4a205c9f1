package io.meshspan.agent.evidence.plain;

/** A getter does more than read, or its code cannot be examined. */
final class NotPlainException extends RuntimeException {
  NotPlainException() {
    super(null, null, false, false);
  }
}
