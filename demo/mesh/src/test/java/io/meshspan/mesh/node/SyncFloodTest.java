package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.ebpf.Ebpf;
import io.meshspan.mesh.ebpf.EbpfMode;
import io.meshspan.mesh.ebpf.EbpfUnavailableException;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A ring buffer that really has no room; skipped where the kernel lets nobody have one. */
class SyncFloodTest {
  @RegisterExtension
  static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

  private static final AttributeKey<Long> LOST = AttributeKey.longKey("ebpf.events.lost");

  @TempDir Path directory;

  @Test
  void overflowsTheRingBufferWhichRecovers() {
    SyncFlood flood = new SyncFlood(directory);
    try (Ebpf ebpf = Ebpf.start(EbpfMode.KERNEL)) {
      ebpf.traceTo(Meshspan.of(TELEMETRY.getOpenTelemetry()));
      ebpf.report();
      TELEMETRY.clearSpans();
      flood.run();
      ebpf.report();
      assertThat(lost()).isPositive();
      TELEMETRY.clearSpans();
      ebpf.report();
      assertThat(lost()).isZero();
    } catch (EbpfUnavailableException e) {
      Assumptions.abort(e.getMessage());
    }
  }

  /** As spans of readings say it. */
  private static long lost() {
    return TELEMETRY.getSpans().stream()
        .filter(span -> span.getName().equals("ebpf.buffer_read"))
        .mapToLong(span -> span.getAttributes().get(LOST))
        .sum();
  }
}
