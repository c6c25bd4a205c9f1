package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.FreePorts;
import io.opentelemetry.context.ContextStorageProvider;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process's context storage is chosen once, so each case needs a JVM of its own. */
@Tag("process")
final class ContextIsUnchangedTest {
  @AutoClose private final RawReceiver receiver = new RawReceiver();
  @TempDir Path folder;

  ContextIsUnchangedTest() throws Exception {}

  @Test
  void aWrapperThatIsAddedAfterTheStartWorksAsWithOpenTelemetrysSdk() throws Exception {
    assertThat(run("meshspan", "wrapper"))
        .isEqualTo(run("opentelemetry", "wrapper"))
        .contains("wrapper called");
  }

  @Test
  void theStrictStorageNamesALeakAsWithOpenTelemetrysSdk() throws Exception {
    assertThat(run("meshspan", "strict"))
        .isEqualTo(run("opentelemetry", "strict"))
        .containsExactly("leak in leak");
  }

  @Test
  void nothingIsSampledWithTheStorageOfAFramework() throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("META-INF/services"))
            .resolve(ContextStorageProvider.class.getName()),
        ContextApplication.FrameworkStorage.class.getName());

    assertThat(run("meshspan", "flood"))
        .satisfiesExactly(
            log -> assertThat(log).startsWith("Slow spans are not sampled: a framework"),
            metric -> assertThat(metric).isEqualTo("counted: false"));
  }

  @Test
  void withTheDefaultStorageTheSamplerRunsAndLogsAndCountsALimit() throws Exception {
    assertThat(run("meshspan", "flood"))
        .satisfiesExactly(
            log -> assertThat(log).startsWith("Some slow spans are not sampled while"),
            metric -> assertThat(metric).isEqualTo("counted: true"));
  }

  private List<String> run(String sdk, String scenario) throws Exception {
    // OpenTelemetry's test library has a storage of its own, which would hide any other.
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(each -> !each.contains("opentelemetry-sdk-testing"))
            .collect(Collectors.joining(File.pathSeparator, folder + File.pathSeparator, ""));
    Path output = folder.resolve(sdk);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dio.opentelemetry.context.enableStrictContext=" + scenario.equals("strict"),
                "-Dmeshspan.slow.span.threshold=100ms",
                "-Dotel.exporter.otlp.endpoint=" + receiver.url(),
                "-Dotel.metrics.exporter=" + (scenario.equals("flood") ? "prometheus" : "otlp"),
                "-Dotel.exporter.prometheus.host=127.0.0.1",
                "-Dotel.exporter.prometheus.port=" + FreePorts.one(),
                "-cp",
                classPath,
                ContextApplication.class.getName(),
                sdk,
                scenario)
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isZero();
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(output);
  }
}
