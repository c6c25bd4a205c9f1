package io.meshspan.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.core.ErrorGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class ErrorGuardTest {
  @Test
  void noFailureEscapesAndEachTypeIsLoggedOnce() {
    List<String> logged = new ArrayList<>();
    Logger logger = Logger.getLogger("io.meshspan");
    logger.setFilter(entry -> !logged.add(entry.getMessage()));
    try {
      ErrorGuard guard = new ErrorGuard("Example");
      guard.run(
          () -> {
            throw new NoSuchMethodError();
          });

      assertThat(guard.get(() -> Integer.valueOf("x"), -1)).isEqualTo(-1);
      assertThat(guard.get(() -> Integer.valueOf("y"), -1)).isEqualTo(-1);
      assertThat(guard.get(() -> Integer.valueOf("7"), -1)).isEqualTo(7);
      assertThat(logged).hasSize(2).allMatch(line -> line.contains("tracing of Example failed"));
    } finally {
      logger.setFilter(null);
    }
  }
}
