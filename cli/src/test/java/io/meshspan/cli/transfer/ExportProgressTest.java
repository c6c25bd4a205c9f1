package io.meshspan.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ExportProgressTest {
  @Test
  void reportsTheTotalAndTheLatestRateEveryTenSeconds() throws IOException {
    AtomicLong now = new AtomicLong();
    StringWriter messages = new StringWriter();
    ByteArrayOutputStream file = new ByteArrayOutputStream();

    try (OutputStream out = new ExportProgress(file, new PrintWriter(messages), now::get)) {
      for (int seconds : new int[] {9, 1, 20, 9}) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
        out.write(new byte[2_000_000]);
      }
    }

    assertThat(file.size()).isEqualTo(8_000_000);
    assertThat(messages.toString().lines())
        .containsExactly("meshspan: 4 MB exported, 0.4 MB/s", "meshspan: 6 MB exported, 0.1 MB/s");
  }
}
