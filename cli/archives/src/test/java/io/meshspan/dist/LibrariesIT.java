package io.meshspan.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * The program of docs/applications/instrument.md in Maven and Gradle builds outside the source
 * folder.
 */
@Timeout(900) // s
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its commands are those of a Unix shell")
@Tag("release")
final class LibrariesIT extends UsersBuild {
  private static final String DEPENDENCY_PLUGIN =
      "org.apache.maven.plugins:maven-dependency-plugin:3.11.0";

  @BeforeEach
  void aBackendAndTheProgramOfTheGuide() throws Exception {
    backend = Backend.start(BackendConfig.on(Ports.withOffset(offset)));
    write("src/main/java/FirstSpans.java", code("java", "FirstSpans"));
  }

  private void theTraceIsThere() {
    await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () ->
                Installation.get(offset, "/api/traces?service=my-node")
                    .contains("mesh.message_forward"));
  }

  @Test
  void aMavenBuildTakesThemFromARepositoryInAFolder() throws Exception {
    String repositories = code("xml", "<repositories>");
    write(
        "pom.xml",
        code("xml", "first")
            .replace(
                "</project>",
                repositories.replace("file:///srv/maven", deployed()) + "</project>"));
    run(maven("compile", "exec:java"));
    theTraceIsThere();
  }

  @Test
  void aGradleBuildTakesThemFromARepositoryInAFolder() throws Exception {
    runGradle(code("kotlin", "plugins").replace("file:///srv/maven", deployed()));

    theTraceIsThere();
  }

  @Test
  void aMavenBuildGetsTheAgentExtensionThatWasTestedAndNothingElse() throws Exception {
    write(
        "pom.xml",
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId><artifactId>image</artifactId><version>1</version>
          <dependencies>
            <dependency>
              <groupId>io.meshspan</groupId><artifactId>meshspan-agent-extension</artifactId>
              <version>%s</version>
            </dependency>
          </dependencies>
          %s
        </project>
        """
            .formatted(
                System.getProperty("meshspan.version"),
                code("xml", "<repositories>").replace("file:///srv/maven", deployed())));
    run(maven(DEPENDENCY_PLUGIN + ":copy-dependencies", "-DoutputDirectory=jars"));

    Path tested = CommandResult.REPOSITORY.resolve("agent/target/meshspan-agent-extension.jar");
    try (Stream<Path> jars = Files.list(folder.resolve("jars"))) {
      assertThat(jars)
          .singleElement()
          .satisfies(jar -> assertThat(jar).hasSameBinaryContentAs(tested));
    }
  }

  @Test
  void aCloneInstallsThemByWhatJitPackRuns() throws Exception {
    assumeTrue(
        Files.exists(CommandResult.REPOSITORY.resolve(".git")),
        "A clone installs the libraries: run this in a clone of the repository");
    String address = CommandResult.REPOSITORY.toUri().toString();
    run(List.of("git", "clone", "--quiet", "--depth", "1", address, "clone"));
    Matcher install =
        Pattern.compile("(?m)^  - \\./mvnw (.*)$")
            .matcher(Files.readString(folder.resolve("clone/jitpack.yml")));
    assertThat(install.find()).isTrue();
    List<String> command = maven(install.group(1).split(" "));
    command.set(0, "./mvnw");
    CommandResult.in(folder.resolve("clone"), Map.of(), command).succeeded();

    write("pom.xml", code("xml", "first"));
    run(maven("compile", "exec:java"));
    theTraceIsThere();
  }
}
