package io.meshspan.demo.launcher;

import io.meshspan.fixture.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The producer of the Kafka demo. */
final class ProducerProcess extends DemoProcess {
  private final List<String> command;
  private final Path log;
  private final Cluster cluster;
  private final Consumer<String> messages;
  private volatile String acknowledged = "0";

  ProducerProcess(List<String> command, Path folder, Cluster cluster, Consumer<String> messages) {
    super("producer");
    this.command = List.copyOf(command);
    this.log = folder.resolve("stderr.log");
    this.cluster = cluster;
    this.messages = messages;
  }

  @Override
  Process launch() throws IOException {
    Process started = cluster.startWatched(builder(command, log));
    Daemon.start(name(), () -> ForegroundProcess.readLines(started, this::handleOutput));
    return started;
  }

  private void handleOutput(String line) {
    Map<String, String> fields = NodeStatus.fields(line);
    if (line.startsWith("READY ")) {
      messages.accept(
          "The producer sends to the topic orders (partitions: " + fields.get("partitions") + ").");
      acknowledged = "0";
      markReady();
    } else if (line.startsWith("STATUS ")) {
      acknowledged = fields.get("acknowledged");
    }
  }

  /** Such as {@code 20 records/s}: what Kafka committed in the last second. */
  String status() {
    return isReady() ? acknowledged + " records/s" : "no producer yet";
  }

  @Override
  String logs() {
    return log.toString();
  }
}
