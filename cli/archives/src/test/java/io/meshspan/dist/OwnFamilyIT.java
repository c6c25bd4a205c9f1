package io.meshspan.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Ports;
import io.meshspan.backend.family.Families;
import io.meshspan.codegen.json.RegistryJson;
import io.meshspan.codegen.registry.FamilyFolder;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The guide docs/applications/own-family.md, and examples/paxos. */
@Timeout(900) // s
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its commands are those of a Unix shell")
@Tag("release")
final class OwnFamilyIT extends UsersBuild {
  private void startBackend() throws IOException {
    Families families =
        Families.of(
            RegistryJson.withoutOpenTelemetry(FamilyFolder.load(folder.resolve("families"))));
    backend =
        Backend.start(
            BackendConfig.on(Ports.withOffset(offset))
                .withFamilies(families, DiagnosisSettings.defaultsFor(families.kinds())));
  }

  private void startTheGuide() throws IOException {
    write("families/dht.yaml", code("yaml", "registry.dht"));
    write(
        "src/main/java/Lookups.java", Files.readString(Path.of("src/test/resources/Lookups.java")));
    startBackend();
  }

  private void writePom(String pom) throws IOException {
    write(
        "pom.xml",
        pom.replace(
            "</project>",
            code("xml", "<pluginRepositories>").replace("file:///srv/maven", deployed())
                + "</project>"));
  }

  private void awaitFinding(String sentence) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(Installation.get(offset, "/api/meshspan/findings")).contains(sentence));
  }

  @Test
  void theGuideLeadsToAFindingWithMaven() throws Exception {
    startTheGuide();
    writePom(code("xml", "<packageName>"));

    run(maven("compile", "exec:java"));

    awaitFinding("hops for a lookup.");
  }

  @Test
  void theGuideLeadsToAFindingWithGradle() throws Exception {
    startTheGuide();
    Path jar = CommandResult.REPOSITORY.resolve("cli/target/meshspan.jar");

    runGradle(
        code("kotlin", "generateSpans")
            .replace("mavenLocal()", "maven(\"" + deployed() + "\")")
            .replace(
                "commandLine(\"meshspan\"", "commandLine(\"java\", \"-jar\", \"" + jar + "\""));

    awaitFinding("hops for a lookup.");
  }

  @Test
  void paxosPassesItsTestsAndItsFailedAcceptorAndItsBugAreFound() throws Exception {
    Path example = CommandResult.REPOSITORY.resolve("examples/paxos");
    run(List.of("cp", "-R", example + "/families", example + "/src", "."));
    startBackend();
    writePom(Files.readString(example.resolve("pom.xml")));

    run(maven("test", "exec:java", "-Dslots=20", "-Dexec.args=node-3"));

    assertThat(folder.resolve("target/surefire-reports/com.example.paxos.ProposerTest.txt"))
        .content()
        .contains("Tests run: 4, Failures: 0");
    Path simulation =
        folder.resolve("target/surefire-reports/com.example.paxos.SimulationTest.txt");
    assertThat(simulation).content().contains("Tests run: 1, Failures: 0");
    awaitFinding("node-3 cannot write its log");
    assertThat(Installation.get(offset, "/api/meshspan/findings"))
        .doesNotContain("No value has been chosen", "has more than one value");
    assertThat(Installation.get(offset, "/api/meshspan/lint")).contains("\"problems\":[]");

    run(maven("test", "exec:java", "-Dslots=20", "-Dbug", "-Dmaven.test.failure.ignore"));

    assertThat(folder.resolve("target/surefire-reports/com.example.paxos.ProposerTest.txt"))
        .content()
        .contains("Failures: 1", "The invariant paxos-two-values is violated");
    assertThat(simulation)
        .content()
        .contains("Seed ", "The invariant paxos-two-values is violated");
    awaitFinding("has more than one value");
  }
}
