package io.meshspan.sdk.otlp;

import java.io.IOException;

/** The bytes are not a valid OTLP message. */
public final class MalformedOtlpException extends IOException {
  MalformedOtlpException(String reason) {
    super("invalid OTLP message: " + reason);
  }
}
