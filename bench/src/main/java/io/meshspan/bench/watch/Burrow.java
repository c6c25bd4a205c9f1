package io.meshspan.bench.watch;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.bench.kafkaclients.CasePlan;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs LinkedIn's Burrow with its default intervals, and reports each change of a status. */
final class Burrow implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CONFIGURATION =
      """
      httpserver: {default: {address: "%1$s"}}
      cluster: {local: {class-name: kafka, servers: %2$s}}
      consumer: {local: {class-name: kafka, cluster: local, servers: %2$s}}
      """;

  private final String address;
  private final Consumer<String> listener;
  private final Map<CasePlan, String> statuses = new HashMap<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  Burrow(int port, Consumer<String> listener) {
    this.address = Ports.HOST + ":" + port;
    this.listener = listener;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a failed request is reported as a status
  void start(Path program, Path folder, KafkaCluster kafka, List<CasePlan> plans) throws Exception {
    // Burrow needs the topic of offsets at its start, and looks for new topics only once a minute.
    try (TopicAdmin topics = TopicAdmin.connect(kafka.bootstrapServers())) {
      for (CasePlan plan : plans) {
        topics.growTo(plan.topic(), plan.group().partitions().size());
        topics.committedOffsets(plan.group().name());
      }
    }
    String servers = JSON.writeValueAsString(kafka.bootstrapServers().split(",", -1));
    Files.writeString(folder.resolve("burrow.yaml"), CONFIGURATION.formatted(address, servers));
    var burrow = new ProcessBuilder("" + program.toAbsolutePath()).redirectErrorStream(true);
    burrow.directory(folder.toFile()).redirectOutput(folder.resolve("burrow.log").toFile());
    kafka.startWatched(burrow);
    timer.scheduleWithFixedDelay(() -> plans.forEach(this::poll), 2, 2, TimeUnit.SECONDS);
  }

  private void poll(CasePlan plan) {
    String status = statusOf(plan.group().name());
    if (!status.equals(statuses.getOrDefault(plan, "no status"))) {
      statuses.put(plan, status);
      listener.accept("Burrow on " + plan.type() + ": " + status);
    }
  }

  /** The group's status, and those of its partitions that are not OK. */
  private String statusOf(String group) {
    URI url = URI.create("http://" + address + "/v3/kafka/local/consumer/" + group + "/status");
    try (var response = url.toURL().openStream()) {
      var status = JSON.readTree(response).path("status");
      var partitions = new TreeSet<>(status.path("partitions").findValuesAsText("status"));
      return status.path("status").asText() + (partitions.isEmpty() ? "" : " " + partitions);
    } catch (IOException e) {
      return "no status";
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
