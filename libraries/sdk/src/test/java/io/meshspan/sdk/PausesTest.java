package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.sdk.PausedApplication.Interval;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Stops real processes. A busy machine adds pauses and lengthens them, which is allowed for. */
@Tag("process")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no signal to stop a process with.")
final class PausesTest {
  private static final String GC_TIME = "mesh.pause.gc_time";
  private static final String THROTTLED_TIME = "mesh.pause.throttled_time";
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String SERIAL = "-XX:+UseSerialGC";
  private static final String LOW_THRESHOLD = "-Dmeshspan.pause.threshold=20ms";

  private final Backend backend = Backend.start(BackendConfig.onFreePorts());

  private record Span(long start, long end, Map<String, JsonNode> tags) {
    double number(String key) {
      return tags.containsKey(key) ? tags.get(key).asDouble() : 0;
    }

    String text(String key) {
      return tags.containsKey(key) ? tags.get(key).asText() : "";
    }

    double seconds() {
      return (end - start) / 1e6;
    }
  }

  @AfterEach
  void stopBackend() {
    backend.close();
  }

  private PausedApplication start(String... options) throws Exception {
    return new PausedApplication(List.of(), "http://127.0.0.1:" + backend.otlpHttpPort(), options);
  }

  /** The pauses that overlap an interval, longest first. */
  private List<Span> pausesDuring(Interval time) throws Exception {
    List<Span> pauses = new ArrayList<>();
    for (JsonNode span : new ReceivedTraces(backend).spansOf("paused")) {
      assertThat(span.path("operationName").asText()).isEqualTo("mesh.node_pause");
      assertThat(span.path("references")).isEmpty();
      Map<String, JsonNode> tags = new HashMap<>();
      span.path("tags").forEach(tag -> tags.put(tag.path("key").asText(), tag.path("value")));
      long start = span.path("startTime").asLong();
      long end = start + span.path("duration").asLong();
      if (start < time.end() && end > time.start()) {
        pauses.add(new Span(start, end, tags));
      }
    }
    pauses.sort(Comparator.comparingDouble(Span::seconds).reversed());
    return pauses;
  }

  /**
   * Repeats an action until a pause since its first run meets a condition. A pause of the busy
   * machine may outweigh the action's, or be reported just then.
   */
  private Span repeatUntilPause(Callable<Interval> action, Predicate<Span> condition)
      throws Exception {
    Interval since = new Interval(action.call().start(), Long.MAX_VALUE);
    return await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(1_200))
        .until(
            () -> {
              Optional<Span> found = pausesDuring(since).stream().filter(condition).findFirst();
              if (found.isEmpty()) {
                action.call();
              }
              return found;
            },
            Optional::isPresent)
        .orElseThrow();
  }

  private Span collectUntilPauseHas(String attribute, String value, PausedApplication application)
      throws Exception {
    application.run("fill");
    return repeatUntilPause(
        () -> application.run("collect"), span -> span.text(attribute).equals(value));
  }

  private Span freezeUntilPause(PausedApplication application) throws Exception {
    return repeatUntilPause(application::freeze, span -> span.seconds() > 0.85);
  }

  private double gcSecondsDuring(Interval time) throws Exception {
    return pausesDuring(time).stream().mapToDouble(span -> span.number(GC_TIME)).sum();
  }

  @Test
  void aFreezeIsRecordedWhateverTheSamplersSayAndWithoutManagement() throws Exception {
    try (PausedApplication application =
        start(
            SERIAL,
            "--limit-modules=java.base,java.logging",
            "-Dmeshspan.node.id=node-3",
            "-Dotel.traces.sampler=always_off",
            "-Dmeshspan.tail.sampling=on",
            "-Dmeshspan.tail.keep=errors",
            "-Dmeshspan.tail.share=0")) {
      Span pause = freezeUntilPause(application);
      assertThat(application.finish()).isZero();

      assertThat(pause.tags).doesNotContainKeys(GC_TIME, "jvm.gc.name", "jvm.gc.cause");
      assertThat(pause.text("mesh.node.id")).isEqualTo("node-3");
    }
  }

  @Test
  void aCollectionIsRecordedWithItsCollectorAndCause() throws Exception {
    assertCollection(SERIAL, "MarkSweepCompact", "opentelemetry");
  }

  @Test
  void soIsOneOfG1WithMeshspansEngine() throws Exception {
    assertCollection("-XX:+UseG1GC", "G1 Old Generation", "meshspan");
  }

  private void assertCollection(String option, String collector, String engine) throws Exception {
    try (PausedApplication application =
        start(option, LOW_THRESHOLD, "-Xmn256m", "-Dmeshspan.span.engine=" + engine)) {
      Span pause = collectUntilPauseHas("jvm.gc.cause", "System.gc()", application);

      assertThat(pause.text("jvm.gc.name")).isEqualTo(collector);
      assertThat(pause.number(GC_TIME)).isBetween(0.02, pause.seconds() + 1e-5);
      assertThat(pause.tags).doesNotContainKey("mesh.node.id");
    }
  }

  @Test
  void aConcurrentCycleIsNoPause() throws Exception {
    try (PausedApplication application = start("-XX:+UseZGC", LOW_THRESHOLD)) {
      application.run("fill");
      Interval cycles = application.run("storm");

      assertThat(freezeUntilPause(application).tags).containsKey(GC_TIME);
      assertThat(gcSecondsDuring(cycles)).isLessThan((cycles.end() - cycles.start()) / 2e6);
    }
  }

  @Test
  void aStormOfShortCollectionsGivesASpanASecond() throws Exception {
    try (PausedApplication application = start(SERIAL)) {
      Interval storm = application.run("storm");
      await().atMost(PATIENCE).until(() -> gcSecondsDuring(storm) > 1);
      assertThat(application.finish()).isZero();

      assertThat(pausesDuring(storm))
          .hasSizeBetween(1, 2 + (int) ((storm.end() - storm.start()) / 1_000_000));
    }
  }

  @Test
  void withoutJdkManagementOnlyTheCauseIsUnknown() throws Exception {
    try (PausedApplication application =
        start(SERIAL, LOW_THRESHOLD, "-Xmn256m", "--limit-modules=java.logging,java.management")) {
      assertThat(collectUntilPauseHas("jvm.gc.name", "MarkSweepCompact", application).tags)
          .containsKey(GC_TIME)
          .doesNotContainKey("jvm.gc.cause");
    }
  }

  @Test
  void aThresholdOfZeroTurnsPausesOff() throws Exception {
    try (PausedApplication application = start(SERIAL, "-Dmeshspan.pause.threshold=0")) {
      application.freeze();
      assertThat(application.finish()).isZero();

      assertThat(backend.spansReceived()).isZero();
    }
  }

  @Test
  void throttlingIsRecorded() throws Exception {
    Path group = Path.of("/sys/fs/cgroup/cpu", "meshspan-test-" + ProcessHandle.current().pid());
    assumeTrue(
        Files.exists(group.resolveSibling("cpu.cfs_quota_us")) && group.toFile().mkdir(),
        "Throttling a process needs the right to create a group in the CPU controller of cgroup v1.");
    try {
      Files.writeString(group.resolve("cpu.cfs_period_us"), "1000000");
      Files.writeString(group.resolve("cpu.cfs_quota_us"), "4000000");
      try (PausedApplication application =
          new PausedApplication(
              List.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", group + "/cgroup.procs"),
              "http://127.0.0.1:" + backend.otlpHttpPort(),
              SERIAL)) {
        Files.writeString(group.resolve("cpu.cfs_quota_us"), "50000");
        repeatUntilPause(
            () -> application.run("compute"), span -> span.number(THROTTLED_TIME) >= 0.2);
        Files.writeString(group.resolve("cpu.cfs_quota_us"), "-1");

        for (Span pause : pausesDuring(new Interval(0, Long.MAX_VALUE))) {
          assertThat(pause.tags).containsKey(THROTTLED_TIME);
          assertThat(pause.number(THROTTLED_TIME)).isLessThan(pause.seconds() + 1e-5);
        }
      }
    } finally {
      Files.delete(group);
    }
  }
}
