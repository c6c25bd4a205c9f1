package io.meshspan.cli.family;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.cli.CommandOutput;
import io.meshspan.sdk.MeshspanSdk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/applications/python.md. */
@Tag("process")
@EnabledIfEnvironmentVariable(
    named = "TEST_PYTHON",
    matches = ".+",
    disabledReason = "set TEST_PYTHON to a Python with mypy and examples/python/requirements.txt")
final class PythonNodeTest {
  private static final Path CLIENT = Path.of("../examples/python/client.py").toAbsolutePath();

  @AutoClose private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final String endpoint = "http://127.0.0.1:" + backend.otlpHttpPort();
  @TempDir private Path folder;

  @BeforeEach
  void generate() {
    String families = "--families=" + GeneratedCodeTest.FAMILIES;
    assertThat(
            CommandOutput.of("generate", "--language=python", families, "--out=" + folder).text())
        .startsWith("Generated meshspan_names.py in ");
  }

  private String python(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(System.getenv("TEST_PYTHON")));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "PYTHONPATH",
                folder.toString(),
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                endpoint,
                "OTEL_SERVICE_NAME",
                "trainer",
                "OTEL_RESOURCE_ATTRIBUTES",
                "mesh.node.id=python-1"));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.strip();
  }

  @Test
  void theModuleHasTypesAndTheNamesOfOwnFamilies() throws Exception {
    Files.copy(CLIENT, folder.resolve("client.py"));

    assertThat(python("-m", "mypy", "--strict", "client.py", "meshspan_names.py"))
        .startsWith("Success");
    assertThat(
            python(
                "-c",
                "import meshspan_names as n;"
                    + " print(n.Spans.DHT_LOOKUP, n.DhtResult.GAVE_UP, n.Events.RAFT_VOTE)"))
        .isEqualTo("dht.lookup gave_up raft.vote");
  }

  @Test
  void aPythonNodeIsComparedWithAJavaNode() throws Exception {
    byte[] model = "new".getBytes(UTF_8);
    var node = MeshspanSdk.builder().serviceName("trainer").nodeId("java-1");
    try (MeshspanSdk sdk = node.endpoint(endpoint).asGlobal(false).start()) {
      String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(model));
      sdk.meshspan().fl().localTraining("java-1", 1).run(span -> span.globalModelHash(hash));

      python(CLIENT.toString(), Files.writeString(folder.resolve("old.bin"), "old").toString());

      String address = "--endpoint=http://127.0.0.1:" + backend.queryPort();
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(CommandOutput.of("findings", address).text())
                      .contains("Different global models", "java-1 reports", "python-1 reports"));
    }
  }
}
