package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.declared.ClusterLibrary;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.agent.hazelcast.HazelcastIT;
import io.meshspan.agent.jgroups.JGroupsIT;
import io.meshspan.agent.sofajraft.SofaJRaftIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Prints the CPU time of the threads that read a member's fields and export its spans. */
@Tag("soak")
@Timeout(600) // s
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux shows a thread's CPU time")
final class HooksCostIT {
  private static final int WARM_UP_SECONDS = 30;
  private static final int MEASURED_SECONDS = 60;

  /** The export also has the JVM diagnostics, so this is an upper bound. */
  private static final String THREADS = "(meshspan-hook|meshspan-export|OkHttp|Okio).*";

  static Stream<ClusterLibrary> libraries() {
    return Stream.of(SofaJRaftIT.LIBRARY, JGroupsIT.LIBRARY, HazelcastIT.LIBRARY);
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void hooksAndTheirExportTakeAtMostHalfAPercentOfACore(
      ClusterLibrary library, @TempDir Path folder) throws Exception {
    try (TestBed testBed = TestBed.start()) {
      List<ApplicationProcess> members = new ArrayList<>();
      List<String> ports = ClusterLibrary.freePorts();
      for (String port : ports) {
        String data = Files.createDirectory(folder.resolve(port)).toString();
        var member = library.member(testBed, library.newest(), folder).standalone("");
        members.add(member.start(port, String.join(",", ports), data));
        members.get(members.size() - 1).readLine();
      }
      awaitSpansOf(testBed, library, WARM_UP_SECONDS);
      long start = System.nanoTime();
      Map<Path, Long> before = new HashMap<>();
      for (ApplicationProcess member : members) {
        before.putAll(cpuNanos(member));
      }
      awaitSpansOf(testBed, library, MEASURED_SECONDS);

      for (ApplicationProcess member : members) {
        long used =
            cpuNanos(member).entrySet().stream()
                .mapToLong(each -> each.getValue() - before.getOrDefault(each.getKey(), 0L))
                .sum();
        double percent = 100.0 * used / (System.nanoTime() - start);
        System.out.printf(
            "%s %s: %.2f %% of a core%n", library.system(), library.newest(), percent);
        assertThat(percent).isPositive().isLessThan(0.5);
      }
    }
  }

  private static void awaitSpansOf(TestBed testBed, ClusterLibrary library, int seconds) {
    long end = (System.currentTimeMillis() + seconds * 1_000L) * 1_000_000;
    await()
        .atMost(TestBed.TIMEOUT)
        .pollInterval(Duration.ofSeconds(2))
        .until(
            () ->
                testBed.spans(library.span()).stream().anyMatch(it -> it.startEpochNanos() > end));
  }

  private static Map<Path, Long> cpuNanos(ApplicationProcess member) throws IOException {
    Map<Path, Long> nanos = new HashMap<>();
    try (Stream<Path> tasks = Files.list(Path.of("/proc/" + member.pid() + "/task"))) {
      for (Path task : tasks.toList()) {
        try {
          if (Files.readString(task.resolve("comm")).strip().matches(THREADS)) {
            String times = Files.readString(task.resolve("schedstat"));
            nanos.put(task, Long.parseLong(times.split(" ", 2)[0]));
          }
        } catch (IOException e) {
          // The thread has ended.
        }
      }
    }
    return nanos;
  }
}
