package io.meshspan.bench.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.cassandra.CassandraCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

final class FaultBenchTest {
  @TempDir Path folder;

  /** The run that all systems share, with nodes that never start. */
  @Command
  private final class SilentCluster extends FaultBench<Cluster> {
    @Override
    public Integer call() throws Exception {
      directory = folder;
      return run(BackendConfig.onFreePorts());
    }

    @Override
    protected Cluster createCluster() {
      return new CassandraCluster(List.of(), directory);
    }

    @Override
    protected void injectFaults() {}
  }

  @Test
  @Tag("slow")
  void aHealthyClusterWithoutSpansFailsAndGetsNoScore() {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);

    int exitCode =
        new CommandLine(new SilentCluster()).setOut(writer).setErr(writer).execute("--healthy=1s");

    assertThat(exitCode).isEqualTo(1);
    assertThat(output.toString()).contains("received no spans").doesNotContain("False alerts");
    assertThat(folder.resolve("score.md")).doesNotExist();
  }

  @Test
  void theBackendOfADemoWithoutSpansHasNoFindingsToScore() throws IOException {
    try (Backend demo = Backend.start(BackendConfig.onFreePorts());
        ObservedBackend backend = new ObservedBackend("http://127.0.0.1:" + demo.queryPort())) {
      assertThatThrownBy(backend::findings).hasMessageContaining("received no spans");
    }
  }
}
