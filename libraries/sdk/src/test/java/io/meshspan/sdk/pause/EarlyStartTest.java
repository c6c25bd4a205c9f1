package io.meshspan.sdk.pause;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogManager;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under an agent the detector starts before the application's main method. */
@Tag("process")
public final class EarlyStartTest {
  /** The application's own. */
  public static final class OwnLogManager extends LogManager {}

  public static void main(String[] arguments) {
    long start = System.nanoTime();
    try (GcActivity gc = GcActivity.open()) {
      System.gc();
      Map<String, Long> times = gc.takeTimes();
      Pause pause = Pause.of(start, start, System.nanoTime(), times, OptionalLong.empty());
      while (gc.cause("MarkSweepCompact", pause).isEmpty()
          && System.nanoTime() - start < 30_000_000_000L) {
        LockSupport.parkNanos(1_000_000);
      }
      System.setProperty("java.util.logging.manager", OwnLogManager.class.getName());
      System.out.println(gc.cause("MarkSweepCompact", pause).orElse("no cause"));
      System.out.println(LogManager.getLogManager().getClass().getSimpleName());
      System.out.println(MBeanServerFactory.findMBeanServer(null).size() + " MBean servers");
    }
  }

  @Test
  void theApplicationCanStillChooseItsLogManagerAndMBeanServer() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                EarlyStartTest.class.getName())
            .start();

    assertThat(process.inputReader(UTF_8).lines())
        .containsExactly("System.gc()", "OwnLogManager", "0 MBean servers");
  }
}
