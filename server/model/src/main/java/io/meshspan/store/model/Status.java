package io.meshspan.store.model;

import static java.util.Objects.requireNonNull;

/**
 * OTLP's {@code Status}.
 *
 * @param message "" for none
 */
public record Status(Code code, String message) {
  public static final Status UNSET = new Status(Code.UNSET, "");

  public Status {
    requireNonNull(code, "code");
    requireNonNull(message, "message");
  }

  public enum Code {
    UNSET,
    OK,
    ERROR
  }
}
