package io.meshspan.instrumentation.spiffe;

/** An exception of the application that cannot be recorded. */
final class UnreadableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  @Override
  public String getMessage() {
    throw new NoClassDefFoundError("of the application");
  }
}
