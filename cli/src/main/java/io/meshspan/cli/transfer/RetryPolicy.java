package io.meshspan.cli.transfer;

import io.meshspan.cli.common.UserErrorException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * How long an import waits for a backend that cannot take spans now.
 *
 * @param attempts for one batch
 * @param notice is told once for each batch that has to wait
 */
record RetryPolicy(int attempts, Duration pause, Consumer<String> notice) {
  /** Five minutes: enough for a restart of the backend or its store. */
  static RetryPolicy standard(Consumer<String> notice) {
    return new RetryPolicy(300, Duration.ofSeconds(1), notice);
  }

  /**
   * Pauses after a failed attempt, the first of which is 1.
   *
   * @throws UserErrorException after the last attempt
   */
  void pauseAfter(int attempt, String problem, long acceptedSpans) {
    if (attempt >= attempts) {
      throw new UserErrorException(
          problem
              + "; gave up after "
              + attempts
              + " attempts, with "
              + acceptedSpans
              + " spans imported: try again later");
    }
    if (attempt == 1) {
      notice.accept(problem + "; retrying");
    }
    try {
      Thread.sleep(pause.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserErrorException("interrupted", e);
    }
  }
}
