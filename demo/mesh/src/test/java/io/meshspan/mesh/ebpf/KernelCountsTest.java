package io.meshspan.mesh.ebpf;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.Meshspan;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the runs in spans with {@code /proc/PID/fdinfo}. Skipped without permission to use eBPF
 * in the kernel.
 */
final class KernelCountsTest {
  @RegisterExtension
  static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

  // enum bpf_prog_type
  private static final long KPROBE = 2;
  private static final long RAW_TRACEPOINT = 17;
  private static final long SYSCALL = 31;

  @TempDir Path directory;

  @BeforeEach
  void assumeKernelPermission() throws IOException {
    KernelPermission.assumeGiven();
  }

  @Test
  void runsInSpansEqualTheKernelsCounts() throws Exception {
    try (Ebpf ebpf = Ebpf.start(EbpfMode.KERNEL)) {
      ebpf.traceTo(Meshspan.of(TELEMETRY.getOpenTelemetry()));
      work(ebpf, 70, 3);
      ebpf.report();
      work(ebpf, 50, 4);
      long tracedBefore = runs(RAW_TRACEPOINT);
      ebpf.report();
      long tracedAfter = runs(RAW_TRACEPOINT);

      assertThat(told("message_policy")).isEqualTo(runs(SYSCALL)).isEqualTo(120);
      assertThat(told("on_sync")).isEqualTo(runs(KPROBE)).isEqualTo(7);
      assertThat(told("on_sys_enter", "on_sys_exit")) // which run continuously
          .isBetween(tracedBefore, tracedAfter)
          .isPositive();
    }
  }

  private void work(Ebpf ebpf, int messages, int syncs) throws IOException {
    for (int i = 0; i < messages; i++) {
      ebpf.allows(100, 1, false);
    }
    try (FileChannel file =
        FileChannel.open(
            directory.resolve("log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (int i = 0; i < syncs; i++) {
        file.force(false);
      }
    }
  }

  /** Returns the runs in all spans. */
  private static long told(String... programs) {
    return TELEMETRY.getSpans().stream()
        .filter(span -> span.getName().equals("ebpf.execute"))
        .filter(span -> List.of(programs).contains(programOf(span)))
        .mapToLong(span -> span.getAttributes().get(AttributeKey.longKey("ebpf.program.runs")))
        .sum();
  }

  private static String programOf(SpanData span) {
    return span.getAttributes().get(AttributeKey.stringKey("ebpf.program.name"));
  }

  /** Returns the kernel's count for this process's programs of a type. */
  private static long runs(long type) throws IOException {
    Map<Long, Long> byProgram = new HashMap<>();
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fdinfo"))) {
      for (Path each : open.toList()) {
        Map<String, Long> said = numbers(each);
        if (said.getOrDefault("prog_type", -1L) == type) {
          byProgram.put(said.get("prog_id"), said.get("run_cnt"));
        }
      }
    }
    return byProgram.values().stream().mapToLong(Long::longValue).sum();
  }

  private static Map<String, Long> numbers(Path file) {
    Map<String, Long> numbers = new HashMap<>();
    try {
      for (String line : Files.readAllLines(file)) {
        String[] words = line.split(":\\s+", 2);
        if (words.length == 2 && words[1].matches("[0-9]{1,18}")) {
          numbers.put(words[0], Long.valueOf(words[1]));
        }
      }
    } catch (IOException e) {
      // closed in the meantime
    }
    return numbers;
  }
}
