package io.meshspan.bench.watch;

import io.meshspan.bench.process.JavaProcess;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts {@code meshspan watch kafka}. */
public final class Watcher {
  private Watcher() {}

  /** The process ends with the cluster, and logs to a file in the directory. */
  public static Process start(KafkaCluster cluster, String option, Path directory)
      throws IOException {
    String servers = "--bootstrap-server=" + cluster.bootstrapServers();
    ProcessBuilder watcher = JavaProcess.meshspan(List.of("watch", "kafka", servers, option));
    Path dataHome = Files.createTempDirectory(directory, "data-home").toAbsolutePath();
    watcher.environment().put("XDG_DATA_HOME", dataHome.toString());
    var log = ProcessBuilder.Redirect.appendTo(directory.resolve("watcher.log").toFile());
    return cluster.startWatched(watcher.redirectErrorStream(true).redirectOutput(log));
  }

  /** The option that sends its spans to another backend. */
  public static String endpoint(int otlpHttpPort) {
    return "--endpoint=http://" + Ports.HOST + ":" + otlpHttpPort;
  }
}
