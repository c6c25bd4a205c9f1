package io.meshspan.bench.kafkaclients;

import io.meshspan.backend.BackendConfig;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import java.util.List;
import org.apache.kafka.clients.consumer.GroupProtocol;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/run faults kafka-clients}: runs all cases at once. */
@Command(name = "kafka-clients")
public final class ClientFaultBench extends CaseBench {
  private static final List<String> VERSIONS =
      List.of(KafkaCluster.OLDEST_VERSION, KafkaCluster.VERSION);

  @Option(names = "--kafka", defaultValue = KafkaCluster.VERSION)
  private String version;

  @Option(names = "--new-coordinator")
  private boolean wantsNewCoordinator;

  ClientFaultBench() {}

  @Override
  public Integer call() throws Exception {
    require(
        VERSIONS.contains(version),
        "--kafka: must be " + String.join(" or ", VERSIONS) + ", not " + version);
    prepare(ClientCase.drawn().stream().map(ClientCase::toString).toList());
    return run(BackendConfig.onFreePorts().withData(directory.resolve("backend")));
  }

  @Override
  protected KafkaCluster createCluster() {
    Cluster.Layout layout = new Cluster.Layout(directory, Ports.free(), false);
    return new KafkaCluster(fetch(KafkaCluster.jarsOf(version)), layout, NODES, NODES);
  }

  @Override
  protected void injectFaults() throws Exception {
    boolean isKafka3 = version.startsWith("3.");
    boolean hasNewCoordinator = wantsNewCoordinator || !isKafka3;
    List<CasePlan> plans =
        CasePlan.draw(
            ClientCase.drawn().stream().filter(this::isSelected).toList(),
            hasNewCoordinator
                ? List.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER)
                : List.of(GroupProtocol.CLASSIC),
            seed);
    log("Kafka " + version + " with the " + (hasNewCoordinator ? "new" : "old") + " coordinator");
    cluster.enableLogins();
    if (isKafka3 && hasNewCoordinator) {
      cluster.addSetting("group.coordinator.rebalance.protocols", "classic,consumer");
    }
    start(NODES);
    runCases(plans, new Timing(5, 15));
  }
}
