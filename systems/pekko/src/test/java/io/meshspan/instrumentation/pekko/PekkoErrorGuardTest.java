package io.meshspan.instrumentation.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class PekkoErrorGuardTest {
  private final PekkoErrorGuard guard = new PekkoErrorGuard();

  /** Throws checked exceptions without declaring them, as Scala does. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> String fail(Throwable failure) throws T {
    throw (T) failure;
  }

  @Test
  void nonFatalFailuresAreCaughtAndTheFirstIsLoggedWithItsStackTrace() {
    List<Throwable> failures =
        List.of(
            new AssertionError(),
            new IOException(),
            new NoSuchMethodError(),
            new StackOverflowError(),
            new IllegalStateException());
    List<LogRecord> logged = new ArrayList<>();
    Logger logger = Logger.getLogger(PekkoTracing.class.getName());
    logger.setFilter(record -> !logged.add(record));
    try {
      for (Throwable failure : failures) {
        guard.run(() -> fail(failure));
        assertThat(guard.get(() -> fail(failure), "fallback")).isEqualTo("fallback");
      }
    } finally {
      logger.setFilter(null);
    }

    assertThat(logged).extracting(LogRecord::getThrown).containsExactly(failures.get(0));
  }

  @Test
  void anInterruptionIsKept() {
    guard.run(() -> fail(new InterruptedException()));

    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void aFailureOfTheJvmIsRethrown() {
    assertThatThrownBy(() -> guard.run(() -> fail(new OutOfMemoryError())))
        .isInstanceOf(OutOfMemoryError.class);
  }
}
