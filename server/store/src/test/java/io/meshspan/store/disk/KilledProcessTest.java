package io.meshspan.store.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class KilledProcessTest {
  @TempDir Path directory;

  @Test
  @Tag("rounds")
  void acknowledgedSpansSurviveAKillAtAnyTime() throws Exception {
    long seed = Long.getLong("test.seed", 20_261_127L);
    Random random = new Random(seed);
    long acknowledged = 0;
    int kills = Integer.getInteger("store.kills", Boolean.getBoolean("test.soak") ? 20 : 3);
    // Continues until the kills have also covered a compaction.
    boolean isCompacted = false;
    for (int round = 0; round < kills || (!isCompacted && round < 50); round++) {
      acknowledged = killedAfter(1 + random.nextInt(400), acknowledged);
      try (DiskStore store = DiskStore.open(directory, DiskStoreOptions.standard())) {
        // Checks only recent spans here; the final check covers all of them.
        assertHas(store, Math.max(0, acknowledged - 1_000), acknowledged, seed);
        isCompacted |=
            store.snapshot().segments().stream().anyMatch(each -> each.lineage().level() > 0);
      }
    }
    try (DiskStore store = DiskStore.open(directory, DiskStoreOptions.standard())) {
      assertHas(store, 0, acknowledged, seed);
      assertThat(isCompacted).as("segments were compacted").isTrue();
      // The last span may be stored but not yet acknowledged.
      assertThat(store.counts().spans()).isBetween(acknowledged, acknowledged + 1);
    }
  }

  private static void assertHas(DiskStore store, long from, long to, long seed) {
    for (long number = from; number < to; number++) {
      assertThat(store.trace(NumberedSpans.trace(number)).orElseThrow().spans())
          .as("seed %d", seed)
          .contains(NumberedSpans.of(number));
    }
  }

  @Test
  void namesTheProcessThatHasTheDirectoryOpen() throws Exception {
    Process owner = start(0);
    try (BufferedReader lines = reader(owner)) {
      assertThat(lines.readLine()).isEqualTo("0");
      assertThatThrownBy(() -> DiskStore.open(directory, DiskStoreOptions.standard()))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("in use by process " + owner.pid());
    } finally {
      owner.destroyForcibly().waitFor();
    }
  }

  /** Kills an appending process, and returns the number after the last one that it acknowledged. */
  private long killedAfter(int lines, long first) throws Exception {
    Process process = start(first);
    long next = first;
    try (BufferedReader numbers = reader(process)) {
      String line = numbers.readLine();
      for (int i = 0; line != null; i++) {
        next = Long.parseLong(line) + 1;
        if (i == lines) {
          // Kills through the handle: Process.destroyForcibly would close the pipe and lose
          // acknowledgements.
          process.toHandle().destroyForcibly();
        }
        line = numbers.readLine();
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(next).isGreaterThan(first);
    return next;
  }

  private Process start(long first) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            AppendingProcess.class.getName(),
            directory.toString(),
            Long.toString(first))
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  private static BufferedReader reader(Process process) {
    return new BufferedReader(new InputStreamReader(process.getInputStream(), US_ASCII));
  }
}
