package io.meshspan.agent.evidence.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.text.WholeText;
import io.meshspan.api.Meshspan;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Mostly with a folder that imitates {@code /proc} and the control groups. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the files are those of Linux")
final class ResourceSourceTest {
  private static final SdkTracerProvider TRACERS =
      SdkTracerProvider.builder()
          .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
          .build();
  private static final Meshspan MESHSPAN =
      Meshspan.of(OpenTelemetrySdk.builder().setTracerProvider(TRACERS).build());

  /** The last report of each short resource; that of the use has the key "". */
  private final Map<Object, Map<String, Object>> reports = new HashMap<>();

  @TempDir private Path proc;
  @AutoClose private ResourceSource source;
  private boolean isTcpSuspended;
  private long second;

  @BeforeEach
  void imitateLinux() throws IOException {
    source =
        new ResourceSource(
            new WholeText(), proc, () -> false, () -> isTcpSuspended, () -> second * 1_000_000_000);
    write("self/stat", "7 (java) S 1 7 7 0 -1 4194560 900 0 0 0 50 10");
    write("self/limits", "Max open files            1048576              1048576    files");
    write(
        "self/mountinfo",
        """
        21 1 0:1 / PROC/v2 rw - cgroup2 cgroup2 rw
        22 1 0:2 / PROC/v1 rw - cgroup cgroup rw,cpu,memory,pids
        23 1 8:1 / PROC/my\\040logs rw - ext4 /dev/sda1 rw
        24 1 8:2 / PROC/self rw - ext4 /dev/sda2 rw"""
            .replace("PROC", proc.toString()));
  }

  @Test
  void theLimitsOfAnOuterGroupCountAndThePageCacheDoesNot() throws IOException {
    write("self/cgroup", "0::/memory-pod/app");
    write("v2/memory-pod/app/memory.max", "max");
    write("v2/memory-pod/memory.max", "1000");
    write("v2/memory-pod/memory.current", "990");
    write("v2/memory-pod/memory.stat", "anon 390\ninactive_file 400\nactive_file 200");
    write("v2/memory-pod/pids.max", "100");
    write("v2/memory-pod/pids.current", "97");
    write("v2/memory-pod/cpu.max", "20000 50000");
    write("v2/memory-pod/cpu.stat", "nr_throttled 0\nthrottled_usec 0");
    runUntil(5);
    assertThat(reports).doesNotContainKey("container_memory");
    assertThat(reports.get("container_threads")).containsEntry("limit", 100L);

    write("v2/memory-pod/memory.stat", "anon 960\ninactive_file 10\nactive_file 20");
    write("v2/memory-pod/cpu.stat", "nr_throttled 100\nthrottled_usec 4000000");
    runUntil(35);
    assertThat(reports.get("container_memory")).containsEntry("value", 960.0);
    assertThat(reports.get("quota")).containsEntry("value", 0.5);
  }

  @Test
  void aUnifiedGroupIsFoundAfterALineOfVersionOne() throws IOException {
    write("self/cgroup", "1:name=systemd:/other\n0::/app");
    write("v2/app/memory.max", "1000");
    write("v2/app/memory.current", "990");
    write("v2/app/memory.stat", "anon 960\ninactive_file 10\nactive_file 20");

    runUntil(5);

    assertThat(reports.get("container_memory")).containsEntry("limit", 1000L);
  }

  @Test
  void aMovedProcessIsJudgedByItsNewGroupWithoutThatGroupsPast() throws IOException {
    for (String group : List.of("v1/old/", "v1/new/")) {
      write(group + "cpu.cfs_quota_us", "10000");
      write(group + "cpu.cfs_period_us", "100000");
    }
    write("v1/old/cpu.stat", "nr_throttled 0");
    write("v1/new/cpu.stat", "nr_throttled 5000");
    write("v1/new/memory.limit_in_bytes", "1000");
    write("v1/new/memory.usage_in_bytes", "990");
    write("v1/new/memory.stat", "active_file 0\ntotal_inactive_file 600\ntotal_active_file 13");
    write("self/cgroup", "1:cpu,memory,pids:/old\n0::/");
    runUntil(20);
    write("self/cgroup", "1:cpu,memory,pids:/new\n0::/");
    runUntil(35);
    assertThat(reports).doesNotContainKey("quota");
    assertThat(reports.get("").get("used")).asInstanceOf(LIST).contains(377L);

    write("v1/new/cpu.stat", "nr_throttled 5080");
    runUntil(45);
    assertThat(reports.get("quota")).containsEntry("value", 0.8).containsEntry("age", 10.0);
    assertThat(source.isAlarmed(0)).isTrue();
    write("v1/new/cpu.stat", "nr_throttled 5160");
    runUntil(55);
    assertThat(reports.get("quota")).containsEntry("age", 20.0);
  }

  @Test
  void afterAPauseAllWaitsAndErrorsAreReadAtOnce() throws IOException {
    writeTotals(0);
    runUntil(5);
    writeTotals(500);
    second = 15;
    runUntil(15);

    assertThat(List.of("network", "packet_buffers", "listen_queue", "swap"))
        .allSatisfy(name -> assertThat(reports.get(name)).containsEntry("value", 50.0));
    assertThat(List.of("disk", "steal", "processors"))
        .allSatisfy(name -> assertThat(reports.get(name)).containsEntry("value", 0.5));
  }

  private void writeTotals(int total) throws IOException {
    write(
        "net/snmp",
        "Tcp: MaxConn RetransSegs InErrs\nTcp: -1 %d 3\nUdp: NoPorts RcvbufErrors\nUdp: 4 %d"
            .formatted(total, total));
    write("net/netstat", "TcpExt: TW ListenOverflows\nTcpExt: 9 " + total);
    write("pressure/io", "some avg10=0.00 total=" + total + "0000\nfull avg10=0.00 total=1");
    write("stat", "cpu  1 2 3 4 5 6 7 8 0 0\ncpu0 1 2 3 4 5 6 7 " + total + " 0 0");
    write("thread-self/schedstat", "1 " + total + "0000000 3");
    write("self/status", "VmSwap:\t  90000 kB");
    write("self/stat", "7 (java) S 1 7 7 0 -1 4194560 900 0 " + total + " 0 50 10");
  }

  @Test
  void descriptorsAreReportedAtALoweredLimitAndWhenNoFileCanBeOpened() throws IOException {
    write("self/fd", "x".repeat(94)); // its size is the count
    runUntil(5);
    assertThat(reports).doesNotContainKey("descriptors");
    write("self/limits", "Max open files            100              1048576    files");
    runUntil(15);
    assertThat(reports.get("descriptors"))
        .containsEntry("value", 95.0)
        .containsEntry("limit", 100L);
    Files.delete(proc.resolve("self/fd"));
    Files.delete(proc.resolve("self/limits"));
    runUntil(20);
    assertThat(reports.get("descriptors")).containsEntry("value", 100.0);
  }

  @Test
  void onlyVolumesWithAFileOpenForWritingAreWatched() throws IOException {
    write("my logs/server.log", "");
    write("self/fdinfo/3", "pos:\t0\nflags:\t0102001\nmnt_id:\t23");
    write("self/fdinfo/4", "pos:\t0\nflags:\t0100000\nmnt_id:\t24");
    write("self/maps", "one\ntwo");
    write("sys/vm/max_map_count", "65530");
    List<Probe> probes = new ArrayList<>();
    new SlowProbes().read(proc, 15, probes::add);

    assertThat(probes)
        .extracting(Probe::resource)
        .containsExactly("memory_maps", "volume " + proc + "/my logs");
    assertThat(probes.get(0).amount().getAsDouble()).isEqualTo(2);
  }

  @Test
  void withoutProcTheJvmIsStillWatched() throws IOException {
    Files.delete(proc.resolve("self/stat"));
    runUntil(5);
    assertThat(reports.get("").get("names")).asInstanceOf(LIST).contains("threads", "metaspace");
    assertThat(reports.get("").get("unwatched")).asInstanceOf(LIST).contains("descriptors");
  }

  @Test
  void theNetworkIsUnwatchedWhileTheSocketsAreNotRead() {
    isTcpSuspended = true;
    runUntil(35);
    assertThat(reports.get("").get("unwatched")).asInstanceOf(LIST).contains("network");
  }

  @Test
  void theRealFilesAreUnderstood() throws IOException {
    source =
        new ResourceSource(
            new WholeText(),
            Path.of("/proc"),
            () -> false,
            () -> false,
            () -> second * 1_000_000_000);
    runUntil(35);
    assertThat(reports.get("").get("names"))
        .asInstanceOf(LIST)
        .contains("descriptors", "processors", "host_memory", "direct_memory");
    List<Probe> probes = new ArrayList<>();
    new SlowProbes().read(Path.of("/proc"), 15, probes::add);
    assertThat(probes.get(0).limit().getAsDouble())
        .isGreaterThan(probes.get(0).amount().getAsDouble());
  }

  private void runUntil(long end) {
    for (; second <= end; second++) {
      source.poll(second * 1_000_000_000, this::record);
    }
  }

  private void record(EvidenceReport report) {
    try (var span = report.start(MESHSPAN.runtime())) {
      Map<String, Object> fields = new HashMap<>();
      ((ReadableSpan) Span.fromContext(span.context()))
          .getAttributes()
          .forEach(
              (key, value) ->
                  fields.put(key.getKey().replaceFirst("runtime\\.\\w+\\.", ""), value));
      reports.put(fields.getOrDefault("resource", ""), fields);
    }
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(proc.resolve(name).getParent());
    Files.writeString(proc.resolve(name), text + "\n");
  }
}
