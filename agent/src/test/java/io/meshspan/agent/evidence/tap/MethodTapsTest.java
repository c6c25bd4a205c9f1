package io.meshspan.agent.evidence.tap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.MethodTap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class MethodTapsTest {
  @TempDir private Path folder;

  @Test
  void aFailingListenerSeesOldAndNewClassesOfIsolatedLoadersAndChangesNoResult() throws Exception {
    assertThat(run("versions")).hasSize(6).containsOnly("null [7, 0.5, a, text] 108");
  }

  @Test
  void aListenerThatFailsAtAReturnChangesNoResult() throws Exception {
    assertThat(run("returns")).hasSize(3).containsOnly("entry return 108");
  }

  @Test
  void aClassOfTheJdkIsRestoredAndCanBeTappedAgain() throws Exception {
    assertThat(run("remove"))
        .containsExactly("first", "woven", "original", "second", "woven", "original");
  }

  @Test
  void aClassThatIsStillLoadingIsRestoredToo() throws Exception {
    assertThat(run("loading")).containsExactly("woven", "original");
  }

  @Test
  void theFirstCallIsSeenOnAFullHeap() throws Exception {
    assertThat(run("heap")).containsExactly("[137, 137]");
  }

  @Test
  void aClassOfAFutureJavaIsWovenAndKeepsItsVersion() throws Exception {
    MethodTap tap = new MethodTap(TappedProgram.Target.class.getName(), "sum", "(", null);

    byte[] woven = TapWeaver.weave(TappedProgram.targetFile(120), List.of(tap), "Bridge");

    assertThat(woven[7]).isEqualTo((byte) 120);
    assertThat(new String(woven, ISO_8859_1)).contains("Bridge");
  }

  private List<String> run(String scenario) throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", TappedProgram.class.getName());
    manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
    Path agent = folder.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx24m",
                "-javaagent:" + agent,
                "--class-path=" + System.getProperty("java.class.path"),
                TappedProgram.class.getName(),
                scenario)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    return new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();
  }
}
