package io.meshspan.agent.evidence.log;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.guard.Guards;
import io.meshspan.api.runtime.MessageLevel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogEventTest {
  private static LogEvent event(Object format, Object... arguments) {
    return LogEvent.of(MessageLevel.WARN, "", format, arguments, null);
  }

  @Test
  void fillsThePlaceholdersOfEachLibrary() {
    assertThat(event("{} of {} and {}", 1, "$2").text()).isEqualTo("1 of $2 and {}");
    assertThat(event("{1} of {0,number}", 1, SECONDS).text()).isEqualTo("SECONDS of 1");
    assertThat(event("%,d at %2$s", 1, InetSocketAddress.createUnresolved("a", 2)).text())
        .isEqualTo("1 at a:2");
  }

  @Test
  void leavesOutObjectsThatCouldRunTheApplicationsCode() {
    assertThat(event("{} {}", this, List.of(this)).text()).isEqualTo("… …");
  }

  @Test
  void boundsTheText() {
    assertThat(event("{}".repeat(9000), "x".repeat(9000)).text()).hasSize(2000);
  }

  @Test
  void findsAnExceptionAmongTheArgumentsEvenWithACycleOfCauses() {
    IOException thrown = new IOException();
    thrown.initCause(new IOException(thrown));
    assertThat(
            MessageKey.of(
                    MessageLevel.WARN,
                    null,
                    List.of(),
                    Guards.copy(event("{} {}", thrown, 1).thrown()))
                .rootType())
        .isEqualTo("java.io.IOException");
  }
}
