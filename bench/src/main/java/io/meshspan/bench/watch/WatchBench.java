package io.meshspan.bench.watch;

import io.meshspan.bench.faults.ObservedBackend;
import io.meshspan.bench.process.JavaProcess;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code bench/run watch}: starts the processes of both benchmarks. */
@Command(
    name = "watch",
    subcommands = {WatchFaultBench.class, WatchCostBench.class})
public final class WatchBench {
  WatchBench() {}

  /** Starts nodes without an agent, and waits until they serve. */
  static void startNodes(KafkaCluster cluster, List<Integer> ids)
      throws IOException, InterruptedException {
    for (int id : ids) {
      cluster.start(id, List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    }
    for (int id : ids) {
      cluster.awaitServing(id);
    }
  }

  static Process watch(KafkaCluster cluster, String option, Path directory) throws IOException {
    String servers = "--bootstrap-server=" + cluster.bootstrapServers();
    ProcessBuilder watcher = JavaProcess.meshspan(List.of("watch", "kafka", servers, option));
    var log = ProcessBuilder.Redirect.appendTo(directory.resolve("watcher.log").toFile());
    return cluster.startWatched(watcher.redirectErrorStream(true).redirectOutput(log));
  }

  static String endpointOption(ObservedBackend backend) {
    return "--endpoint=http://" + Ports.HOST + ":" + backend.otlpHttpPort();
  }
}
