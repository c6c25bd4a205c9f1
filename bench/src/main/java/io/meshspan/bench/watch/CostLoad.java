package io.meshspan.bench.watch;

import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.SteadyProducer;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import io.opentelemetry.api.trace.TracerProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.BytesDeserializer;

/** Topics of ten partitions, and groups that read one each. All offsets move every 10 s. */
final class CostLoad implements AutoCloseable {
  private static final int PERIOD_SECONDS = 10;

  /** Old records in each partition. Every tenth group stays this far behind. */
  private static final int OLD = 100;

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(16);
  private final List<TopicPartition> partitions = new ArrayList<>();
  private final SteadyProducer producer;
  private final Map<String, Object> settings;
  private final List<Future<?>> commits = new ArrayList<>();

  CostLoad(KafkaCluster cluster, int topicCount) throws Exception {
    List<String> names = IntStream.range(0, topicCount).mapToObj(i -> "topic" + i).toList();
    try (TopicAdmin topics = TopicAdmin.connect(cluster.bootstrapServers())) {
      topics.committedOffsets(names); // waits until the coordinators serve
      topics.create(names.stream().collect(Collectors.toMap(name -> name, name -> 10)));
      for (String name : names) {
        partitions.addAll(topics.growTo(name, 10));
      }
    }
    settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", 1_000);
    var untraced = TracerProvider.noop().get("");
    try (SteadyProducer past = SteadyProducer.start(settings, partitions, 1, untraced)) {
      past.backfill(Duration.ofHours(4), OLD * partitions.size());
    }
    producer =
        SteadyProducer.start(settings, partitions, partitions.size() / PERIOD_SECONDS, untraced);
  }

  /** Adds groups, and waits until their members have joined. */
  void growTo(int count) throws Exception {
    List<Callable<Future<?>>> joins = new ArrayList<>();
    IntStream.range(commits.size(), count).forEach(number -> joins.add(() -> startGroup(number)));
    for (var join : threads.invokeAll(joins)) {
      commits.add(join.get());
    }
  }

  /** The member polls only to join, and its commits count as heartbeats, so thousands are cheap. */
  private Future<?> startGroup(int number) {
    Map<String, Object> own = new HashMap<>(settings);
    own.putAll(Map.of("group.id", "group" + number, "enable.auto.commit", false));
    own.putAll(Map.of("session.timeout.ms", 600_000, "heartbeat.interval.ms", 300_000));
    own.putAll(Map.of("max.poll.interval.ms", 3_600_000, "retry.backoff.ms", 5_000));
    own.putAll(Map.of("metric.reporters", "", "enable.metrics.push", false));
    var member = new KafkaConsumer<>(own, new BytesDeserializer(), new BytesDeserializer());
    member.subscribe(List.of(partitions.get(10 * number % partitions.size()).topic()));
    while (member.assignment().isEmpty()) {
      member.poll(Duration.ofMillis(50));
    }
    Runnable commit =
        () -> {
          long offset = producer.acknowledged() / partitions.size() + (number % 10 == 9 ? 0 : OLD);
          member.assignment().forEach(each -> member.seek(each, Math.max(0, offset - 1)));
          member.commitSync();
        };
    return threads.scheduleAtFixedRate(commit, 0, PERIOD_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    boolean hasFailed = commits.stream().anyMatch(Future::isDone);
    threads.shutdownNow();
    producer.close();
    if (hasFailed) {
      throw new IllegalStateException("NOT VALID: a group has stopped committing");
    }
  }
}
