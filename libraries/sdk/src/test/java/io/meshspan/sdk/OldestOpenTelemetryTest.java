package io.meshspan.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.CatalogSpan;
import io.meshspan.api.Meshspan;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.examples.OldestOpenTelemetryApplication;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the oldest OpenTelemetry of a supported Spring Boot, in a process of its own. */
final class OldestOpenTelemetryTest {
  private static final Path JARS = Path.of("target", "oldest-opentelemetry", "*");

  @Test
  void everyTypedSpanIsRecorded() throws Exception {
    assertThat(run("api"))
        .contains("recorded " + SpanCatalog.spans().size() + " through a given OpenTelemetry")
        .contains("recorded " + SpanCatalog.spans().size() + " through the global one")
        .contains("rejections {}");
  }

  @Test
  void theSdkDisablesItselfAndLogsTheRequiredVersion() throws Exception {
    assertThat(run("sdk"))
        .containsOnlyOnce("WARNING: Tracing is off: OpenTelemetry on the class path is 1.49.0")
        .contains("needs " + ClassPathProblem.OPENTELEMETRY + " or newer")
        .contains("opentelemetry.version", "meshspan-bom")
        .contains("the application goes on")
        .doesNotContain("Exception", "Error");
  }

  @Test
  void theRequiredVersionIsTheTestedOne() {
    assertThat(io.opentelemetry.api.OpenTelemetry.class.getPackage().getImplementationVersion())
        .isEqualTo(ClassPathProblem.OPENTELEMETRY);
  }

  private static String run(String what) throws Exception {
    String classPath =
        Stream.of(
                Meshspan.class,
                CatalogSpan.class,
                MeshspanSdk.class,
                OldestOpenTelemetryApplication.class)
            .map(OldestOpenTelemetryTest::placeOf)
            .distinct()
            .collect(Collectors.joining(File.pathSeparator));
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath + File.pathSeparator + JARS,
                OldestOpenTelemetryApplication.class.getName(),
                what)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(output).isZero();
    return output;
  }

  private static String placeOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }
}
