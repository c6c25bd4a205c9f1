package io.meshspan.agent.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.examples.Idle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged stand-alone agent, in programs that it has nothing to trace in. */
@Timeout(120) // s
final class StandaloneJarIT {
  private static final int JAVA_8 = 52;
  private static final int MAJOR_VERSION_OFFSET = 6;

  /** The packages of the libraries that every traced server gets; see docs/dev/dependencies.md. */
  private static final List<String> ALLOWED_LIBRARIES =
      List.of(
          "io/meshspan/",
          "io/opentelemetry/api/",
          "io/opentelemetry/common/",
          "io/opentelemetry/context/",
          "io/opentelemetry/exporter/internal/",
          "io/opentelemetry/exporter/otlp/",
          "io/opentelemetry/exporter/sender/okhttp/",
          "io/opentelemetry/proto/",
          "io/opentelemetry/sdk/",
          "kotlin/",
          "net/bytebuddy/",
          "okhttp3/",
          "okio/",
          "org/jetbrains/annotations/",
          "org/snakeyaml/engine/");

  @AutoClose private static final TestBed TEST_BED = TestBed.start();

  @Test
  void containsOnlyTheAllowedLibraries() throws IOException {
    try (ZipFile jar = new ZipFile(Agents.STANDALONE.toFile())) {
      assertThat(
              jar.stream()
                  .map(StandaloneJarIT::libraryOf)
                  .filter(folder -> !folder.startsWith("META-INF/"))
                  .distinct())
          .containsExactlyInAnyOrderElementsOf(ALLOWED_LIBRARIES);
    }
  }

  @Test
  void showsTheApplicationOnlyItsEntryClassesWhichJava8CanLoad() throws IOException {
    try (ZipFile jar = new ZipFile(Agents.STANDALONE.toFile())) {
      List<String> visible =
          jar.stream()
              .map(ZipEntry::getName)
              .filter(name -> !name.startsWith("meshspan/") || name.endsWith(".class"))
              .filter(name -> !name.equals("META-INF/MANIFEST.MF"))
              .toList();

      assertThat(visible).isNotEmpty().allMatch(name -> name.startsWith("io/meshspan/agent/boot/"));
      for (String name : visible) {
        byte[] bytes = jar.getInputStream(jar.getEntry(name)).readAllBytes();
        assertThat((int) ByteBuffer.wrap(bytes).getShort(MAJOR_VERSION_OFFSET))
            .as(name)
            .isEqualTo(JAVA_8);
      }
    }
  }

  @Test
  @Tag("process")
  void withoutALibraryItLoadsNeitherByteBuddyNorTheSdkAndSaysNothing(@TempDir Path folder)
      throws Exception {
    Path loaded = folder.resolve("classes.txt");

    String log =
        run(
            idle()
                .standalone("endpoint=http://127.0.0.1:1")
                .jvmOptions("-Xlog:class+load:file=\"" + loaded + "\""));

    assertThat(log).isEmpty();
    assertThat(loaded)
        .content()
        .contains("io.meshspan.agent.standalone.HookTransformer")
        .doesNotContain(
            "bytebuddy.description", // taps need only its copy of ASM
            "opentelemetry.sdk",
            "MeshspanSdk",
            "okhttp",
            "MBeanServerFactory",
            "snakeyaml",
            "HookReporter",
            "meshspan.instrumentation.kafka",
            "LogManager");
  }

  @Test
  @Tag("process")
  void aTypoInTheArgumentIsOneLineAndTheApplicationRuns() throws Exception {
    assertThat(run(idle().standalone("endpont=http://127.0.0.1:1")))
        .isEqualTo(
            "[meshspan] WARN Meshspan's agent is off: endpont in its argument is not a setting;"
                + " write endpoint.");
  }

  @Test
  @Tag("process")
  void aMistakeInAProfileIsOneLineAlthoughTheProcessIsNoNode(@TempDir Path folder)
      throws Exception {
    String text = "agent:\n  main_classes: [" + Idle.class.getName() + "]";
    Path profile = Files.writeString(folder.resolve("idle.yaml"), text);
    ApplicationProcess process =
        idle().environment("OTEL_SERVICE_NAME", "").standalone("profile=" + profile).start();

    await().atMost(Duration.ofSeconds(30)).until(() -> process.log().contains("idle.yaml:2: "));
    process.finish();

    assertThat(process.log()).hasLineCount(1).contains("main_classes needs service");
  }

  @Test
  @Tag("process")
  void aSecondCopyIsIgnoredWithOneLine() throws Exception {
    assertThat(run(idle().standalone("").standalone(""))).hasLineCount(1).contains("given twice");
  }

  /** The allowed library that has an entry, or else the entry's folder before its relocation. */
  private static String libraryOf(ZipEntry entry) {
    String name = entry.getName().replaceFirst("^meshspan/[a-z]+/(io/meshspan/agent/shaded/)?", "");
    return ALLOWED_LIBRARIES.stream()
        .filter(name::startsWith)
        .findFirst()
        .orElse(name.substring(0, name.lastIndexOf('/') + 1));
  }

  private static Application idle() {
    return TEST_BED.application(Idle.class);
  }

  private static String run(Application application) throws Exception {
    ApplicationProcess process = application.start();
    assertThat(process.readLine()).isEqualTo("started");
    process.finish();
    return process.log();
  }
}
