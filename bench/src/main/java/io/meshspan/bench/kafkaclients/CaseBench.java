package io.meshspan.bench.kafkaclients;

import io.meshspan.bench.faults.ExpectedFinding;
import io.meshspan.bench.faults.FaultBench;
import io.meshspan.bench.faults.InjectedFault;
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

/** A benchmark that runs cases of Kafka's clients at once. */
public abstract class CaseBench extends FaultBench<KafkaCluster> {
  private static final Duration DEADLINE = Duration.ofMinutes(3);

  /** Beyond the deadline, to tell a late finding from none. */
  private static final Duration FAULT_TIME = DEADLINE.plusSeconds(30);

  protected volatile Instant clientsStart = Instant.now();

  /** How long producers linger, and how long the topic of {@code retention-loss} keeps records. */
  public record Timing(int lingerMillis, int retentionSeconds) {}

  protected ExpectedFinding expected(CasePlan plan) {
    return plan.expected();
  }

  /** Called after the last deadline, while the clients still run. */
  protected void afterCases() throws Exception {}

  protected final boolean isSelected(ClientCase type) {
    return (type.isHealthy() || healthyTime.isEmpty())
        && (only.isEmpty() || only.contains(type.toString()));
  }

  protected final void runCases(List<CasePlan> plans, Timing timing) throws Exception {
    List<CaseClients> cases = new ArrayList<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    try (TopicAdmin topics = TopicAdmin.connect(cluster.bootstrapServers())) {
      List<Future<CaseClients>> starts =
          plans.stream()
              .map(plan -> threads.submit(() -> new CaseClients(plan, timing, cluster, topics)))
              .toList();
      for (Future<CaseClients> each : starts) {
        cases.add(each.get());
      }
      clientsStart = Instant.now();
      List<Future<Void>> runs = cases.stream().map(each -> threads.submit(each::run)).toList();
      Duration time = plans.get(plans.size() - 1).delay().plus(healthyTime.orElse(FAULT_TIME));
      for (CasePlan plan : plans) {
        log(plan.text());
        Instant begin = clientsStart.plus(plan.delay());
        if (plan.type().isHealthy()) {
          healthySubjects.addAll(List.of(plan.group().name(), plan.topic(), plan.client()));
        } else {
          injected.add(
              new InjectedFault(
                  plan.type().toString(), expected(plan), begin, begin.plus(DEADLINE)));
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
      afterCases();
    } finally {
      threads.shutdownNow();
      cases.forEach(CaseClients::close);
    }
  }
}
