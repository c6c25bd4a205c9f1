package io.meshspan.bench.kafkaclients;

import io.meshspan.backend.BackendConfig;
import io.meshspan.bench.faults.FaultBench;
import io.meshspan.bench.faults.InjectedFault;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.GroupProtocol;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/run faults kafka-clients}: runs all cases at once. */
@Command(name = "kafka-clients")
public final class ClientFaultBench extends FaultBench<KafkaCluster> {
  private static final List<String> VERSIONS =
      List.of(KafkaCluster.OLDEST_VERSION, KafkaCluster.VERSION);
  private static final Duration DEADLINE = Duration.ofMinutes(3);

  /** Beyond the deadline, to tell a late finding from none. */
  private static final Duration FAULT_TIME = DEADLINE.plusSeconds(30);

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
    prepare(Stream.of(ClientCase.values()).map(ClientCase::toString).toList());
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
            Stream.of(ClientCase.values())
                .filter(each -> each.isHealthy() || healthyTime.isEmpty())
                .filter(each -> only.isEmpty() || only.contains(each.toString()))
                .toList(),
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
    runCases(plans);
  }

  private void runCases(List<CasePlan> plans) throws Exception {
    List<CaseClients> cases = new ArrayList<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    try (TopicAdmin topics = TopicAdmin.connect(cluster.bootstrapServers())) {
      List<Future<CaseClients>> starts =
          plans.stream()
              .map(plan -> threads.submit(() -> new CaseClients(plan, cluster, topics)))
              .toList();
      for (Future<CaseClients> each : starts) {
        cases.add(each.get());
      }
      Instant start = Instant.now();
      List<Future<Void>> runs = cases.stream().map(each -> threads.submit(each::run)).toList();
      Duration time = plans.get(plans.size() - 1).delay().plus(healthyTime.orElse(FAULT_TIME));
      for (CasePlan plan : plans) {
        log(plan.text());
        Instant begin = start.plus(plan.delay());
        if (plan.type().isHealthy()) {
          healthySubjects.addAll(List.of(plan.group().name(), plan.topic(), plan.client()));
        } else {
          injected.add(
              new InjectedFault(
                  plan.type().toString(), plan.expected(), begin, begin.plus(DEADLINE)));
        }
      }
      log("the clients run for " + time.toSeconds() + " s");
      TimeUnit.SECONDS.sleep(time.toSeconds());
      for (Future<Void> run : runs) {
        if (run.isDone()) {
          run.get(); // throws if the case did not happen
        }
      }
      for (CaseClients each : cases) {
        log("according to Kafka, " + each.state());
      }
    } finally {
      threads.shutdownNow();
      cases.forEach(CaseClients::close);
    }
  }
}
