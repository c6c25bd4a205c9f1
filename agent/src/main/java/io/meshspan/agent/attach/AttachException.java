package io.meshspan.agent.attach;

/** An attach or detach has failed. The message says why, and what to do. */
final class AttachException extends Exception {
  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency
  AttachException(String format, Object... values) {
    super(format.formatted(values));
  }
}
