package io.meshspan.backend;

/** A port of the backend is in use. The message says what to do. */
public final class PortInUseException extends RuntimeException {
  public PortInUseException(int port, String purpose, Throwable cause) {
    super(
        "Port "
            + port
            + " ("
            + purpose
            + ") is in use: stop what listens there, or choose other ports with --port-offset N.",
        cause);
  }
}
