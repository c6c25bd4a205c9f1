package io.meshspan.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.Application;
import io.meshspan.agent.fixture.ApplicationProcess;
import io.meshspan.agent.fixture.ReceivedSpan;
import io.meshspan.agent.fixture.TestBed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs both of Meshspan's agents on real JVMs that are too old for them. */
@Timeout(180) // s
@Tag("process")
final class OldJavaIT {
  private static final String PROGRAM =
      """
      public class Greeter {
        public static void main(String[] arguments) {
          greet();
        }

        static void greet() {
          System.out.println("hello");
        }
      }
      """;

  @AutoClose private final TestBed testBed = TestBed.start();
  @TempDir Path folder;

  @Test
  void onJava8TheAgentExportsItsSpansAndTheExtensionLogsOneLine() throws Exception {
    ApplicationProcess greeter = run(greeter(8));

    assertThat(testBed.spans()).extracting(ReceivedSpan::name).containsExactly("Greeter.greet");
    assertThat(greeter.log().lines().filter(line -> !line.contains("VersionLogger")))
        .filteredOn(line -> line.contains("otel.javaagent"))
        .singleElement()
        .asString()
        .contains("Meshspan's extension is disabled", "needs Java 17", "this is Java 8");
  }

  @Test
  void onJava8TheStandaloneAgentLogsOneLine() throws Exception {
    assertThat(run(plainGreeter(8).standalone("")).log())
        .isEqualTo(
            "[meshspan] WARN Meshspan's agent is off: it needs Java 17 or newer, and this is Java 8.");
  }

  @Test
  @Tag("soak")
  void onJava11AnExporterOfMeshspanLeavesTheOthersWorking() throws Exception {
    ApplicationProcess greeter =
        run(greeter(11).environment("OTEL_TRACES_EXPORTER", "otlp,jaeger-thrift"));

    assertThat(testBed.spans()).extracting(ReceivedSpan::name).containsExactly("Greeter.greet");
    assertThat(greeter.log())
        .containsOnlyOnce("this is Java 11")
        .containsOnlyOnce("The exporter jaeger-thrift needs a newer Java");
  }

  @Test
  @Tag("soak")
  void onJava11ASamplerOfMeshspanStartsNoTraces() throws Exception {
    ApplicationProcess greeter =
        run(greeter(11).environment("OTEL_TRACES_SAMPLER", "meshspan_rate_limited"));

    assertThat(testBed.spans()).isEmpty();
    assertThat(greeter.log())
        .containsOnlyOnce("The sampler meshspan_rate_limited needs a newer Java");
  }

  private static ApplicationProcess run(Application application) throws Exception {
    ApplicationProcess greeter = application.start();
    assertThat(greeter.readLine()).isEqualTo("hello");
    greeter.finish();
    assertThat(greeter.log()).doesNotContain("Exception", "Error");
    return greeter;
  }

  private Application greeter(int javaVersion) throws IOException {
    return plainGreeter(javaVersion)
        .agent(Agents.newest(), "methods")
        .jvmOptions(
            "-XX:+BytecodeVerificationRemote", // the verifier loads classes too
            "-Dotel.instrumentation.methods.include=Greeter[greet]");
  }

  private Application plainGreeter(int javaVersion) throws IOException {
    String variable = "JAVA_" + javaVersion + "_HOME";
    String home = System.getenv(variable);
    assumeTrue(home != null, "The agent is tested on an old JVM: set " + variable + " to one.");
    String source = Files.writeString(folder.resolve("Greeter.java"), PROGRAM).toString();
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(javac.run(System.out, System.err, "--release", "8", "-proc:none", source)).isZero();
    return testBed.application("Greeter").javaHome(Path.of(home)).classPath(List.of(folder));
  }
}
