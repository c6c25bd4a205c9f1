package io.meshspan.sdk.export;

import java.io.IOException;

/** A request was sent, and its response did not arrive in time. */
final class NoAnswerException extends IOException {
  NoAnswerException() {
    super("no answer in time");
  }

  /**
   * Also accepts the timeout of the JDK's client. By its name, since a JVM may lack that module.
   */
  static boolean describes(Throwable failure) {
    return failure instanceof NoAnswerException
        || failure.getClass().getName().equals("java.net.http.HttpTimeoutException");
  }
}
