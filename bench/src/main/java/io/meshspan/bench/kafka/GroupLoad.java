package io.meshspan.bench.kafka;

import io.meshspan.fixture.kafka.client.ConsumerApplication;
import io.meshspan.fixture.kafka.client.ConsumerApplication.CommitStyle;
import io.meshspan.fixture.kafka.client.ConsumerApplication.GroupSpec;
import io.meshspan.fixture.kafka.client.SteadyProducer;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import io.opentelemetry.api.trace.TracerProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.TopicPartition;

/**
 * Topics of ten partitions, a producer for all, and groups of one member that read a topic each.
 */
final class GroupLoad implements AutoCloseable {
  private static final int TOPIC_PARTITIONS = 10;

  final SteadyProducer producer;

  private final TopicAdmin topics;
  private final List<ConsumerApplication> groups = new ArrayList<>();

  GroupLoad(
      TopicAdmin topics, String servers, int partitions, int groupCount, int rate, boolean lingers)
      throws InterruptedException, ExecutionException {
    this.topics = topics;
    Map<String, Integer> sizes = new LinkedHashMap<>();
    for (int left = partitions; left > 0; left -= TOPIC_PARTITIONS) {
      String name = sizes.isEmpty() ? TopicAdmin.ORDERS : "topic" + sizes.size();
      sizes.put(name, Math.min(left, TOPIC_PARTITIONS));
    }
    topics.create(sizes);
    List<List<TopicPartition>> byTopic = new ArrayList<>();
    for (String name : sizes.keySet()) {
      byTopic.add(topics.growTo(name, sizes.get(name))); // waits for the leaders
    }
    // Few requests and wake-ups, so that hundreds of clients leave processor time for the brokers.
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            servers,
            "fetch.min.bytes",
            100_000,
            "fetch.max.wait.ms",
            10_000,
            "retry.backoff.ms",
            1_000,
            "metric.reporters",
            "");
    for (int i = 0; i < groupCount; i++) {
      // The names of a row have consecutive hash codes, so each broker coordinates one of them.
      int row = i / KafkaBench.BROKERS;
      GroupSpec spec =
          new GroupSpec(
              "group" + row + "-" + i % KafkaBench.BROKERS,
              byTopic.get(i % byTopic.size()),
              Math.max(1, rate / byTopic.size()),
              1,
              row % 2 == 0 ? GroupProtocol.CLASSIC : GroupProtocol.CONSUMER,
              CommitStyle.AUTO);
      groups.add(new ConsumerApplication(spec, settings, TracerProvider.noop().get("")));
    }
    groups.forEach(ConsumerApplication::start);
    producer =
        SteadyProducer.start(
            lingers
                ? Map.of("bootstrap.servers", servers, "linger.ms", 200, "retry.backoff.ms", 20)
                : Map.of("bootstrap.servers", servers),
            byTopic.stream().flatMap(List::stream).toList(),
            rate,
            TracerProvider.noop().get(""));
  }

  /** For each group, the sum of its committed offsets. */
  List<Long> committed() throws ExecutionException, InterruptedException {
    return topics.committedOffsets(groups.stream().map(group -> group.spec().name()).toList());
  }

  /** Waits for the consumers, which would otherwise call dead brokers during the next round. */
  @Override
  public void close() {
    producer.close();
    groups.forEach(ConsumerApplication::close);
    groups.forEach(ConsumerApplication::awaitClosed);
  }
}
