package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.cli.MeshspanProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runnable jars of the command and the mesh are complete. Runs in every {@code verify}. */
final class JarsIT {
  private static final Path MESH_JAR =
      MeshspanProcess.REPOSITORY.resolve("demo/mesh/target/meshspan-mesh.jar");

  private final int offset = MeshspanProcess.freePortOffset();
  @TempDir Path folder;

  @Test
  void theBackendReceivesTheSpansOfANode() throws Exception {
    DemoApi api = new DemoApi(offset);
    try (MeshspanProcess up = MeshspanProcess.startCold("up", "--port-offset", "" + offset);
        MeshspanProcess identity = startMesh("identity", "identity")) {
      up.awaitOut("Press Ctrl-C to stop");
      identity.awaitOut("READY");
      String endpoint = identity.out().split("ENDPOINT node-1 ", 2)[1].split("\n", 2)[0];
      String otlp = "http://127.0.0.1:" + (4_318 + offset);

      try (MeshspanProcess node =
          startMesh("node-1", "--id=node-1", "--identity=" + endpoint, "--otlp=" + otlp)) {
        node.awaitOut("READY");
        await()
            .atMost(MeshspanProcess.PATIENCE)
            .until(() -> api.get("/api/services").path("data").path(0).asText().equals("node-1"));
      }
      assertThat(api.text(16_686, "/")).contains("<!doctype html>");
    }
  }

  @Test
  void theCommandsJarIsSmallerThanFiftyFourMegabytes() throws IOException {
    assertThat(Files.size(MeshspanProcess.JAR)).isLessThan(54_000_000);
  }

  private MeshspanProcess startMesh(String name, String... arguments) {
    List<String> command = MeshLauncher.java(256, MESH_JAR);
    command.addAll(List.of("-jar", MESH_JAR.toString()));
    command.addAll(List.of(arguments));
    command.addAll(
        List.of("--nodes=3", "--data=" + folder.resolve(name), "--port-offset=" + offset));
    return MeshspanProcess.start(new ProcessBuilder(command));
  }
}
