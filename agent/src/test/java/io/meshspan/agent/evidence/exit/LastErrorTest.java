package io.meshspan.agent.evidence.exit;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.guard.Guards;
import io.meshspan.api.runtime.ExitReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LastErrorTest {
  private static final long EXITING = 1;
  private static final long OTHER = 2;

  private final List<LoggedError> errors = new ArrayList<>();

  @Test
  void theErrorThatBeganTheShutdownBeatsItsFollowUps() {
    log(4, EXITING, "Cannot load a plugin", new IOException());
    log(3, OTHER, "Cannot write, shutting down", new IOException());
    log(1, EXITING, "Error while shutting down", new IOException());
    log(0, EXITING, "Exiting with code 1", null);

    assertThat(chosen(1)).isEqualTo("Cannot write, shutting down");
  }

  @Test
  void theExitingThreadsErrorBeatsAnothersUnlessItIsBare() {
    log(1, OTHER, "Cannot write", new IOException());
    log(0, EXITING, "Exiting JVM with code 1", null);
    assertThat(chosen(1)).isEqualTo("Cannot write");

    log(0, EXITING, "The port is invalid", null);
    assertThat(chosen(1)).isEqualTo("The port is invalid");
  }

  @Test
  void staleAndRecurringErrorsAreUnrelated() {
    log(40, EXITING, "Cannot load a plugin", new IOException());
    log(30, OTHER, "A request failed", new IOException());
    log(1, OTHER, "A request failed", new IOException());

    assertThat(chosen(1)).isNull();
  }

  @Test
  void codeZeroNeedsAPlainConnection() {
    log(0, OTHER, "A request failed", new IOException());
    log(0, EXITING, "Exiting JVM with code 0", null);
    assertThat(chosen(0)).isNull();

    log(8, OTHER, "Fatal error in the journal", new IOException());
    assertThat(chosen(0)).isEqualTo("Fatal error in the journal");
  }

  private void log(long secondsAgo, long thread, String text, Throwable thrown) {
    var site = List.of(new StackTraceElement("Shop", text, null, 1));
    errors.add(
        new LoggedError(
            -secondsAgo * 1_000_000_000, false, thread, text, Guards.copy(thrown), site, null));
  }

  private String chosen(int code) {
    ProcessEnd end = new ProcessEnd(0, ExitReason.EXIT, code, List.of(), null);
    LoggedError error = new LastError(end, EXITING, errors).choose();
    return error == null ? null : error.text();
  }
}
