package io.meshspan.instrumentation.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOError;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import org.junit.jupiter.api.Test;

final class DiskErrorsTest {
  @Test
  void theInterruptsOfADrainAreNoDiskErrors() {
    assertThat(DiskErrors.ioErrorOf(new InterruptedException())).isEmpty();
    assertThat(DiskErrors.ioErrorOf(new IOError(new ClosedByInterruptException()))).isEmpty();
  }

  @Test
  void onlyAnIoErrorKeepsItsMessage() {
    assertThat(DiskErrors.ioErrorOf(new IOError(new IOException("No space left"))).orElseThrow())
        .hasMessage("No space left");
    assertThat(DiskErrors.ioErrorOf(new InternalError("key 42")).orElseThrow())
        .hasMessage("InternalError");
  }
}
