package io.meshspan.cli.kafka;

import static org.awaitility.Awaitility.await;

import io.meshspan.cli.MeshspanProcess;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A real broker, and its clients. */
final class OneBroker implements AutoCloseable {
  static final int RECORDS = 100;

  final KafkaCluster kafka;
  final Admin admin;

  OneBroker(Path folder, String... jvmOptions) throws Exception {
    kafka =
        new KafkaCluster(
            KafkaCluster.jarsOf(KafkaCluster.VERSION).fetch(),
            new Cluster.Layout(folder, Ports.free(), false),
            List.of(1),
            List.of(1));
    Stream.of(
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.min.isr",
            "share.coordinator.state.topic.num.partitions",
            "group.initial.rebalance.delay.ms")
        .forEach(name -> kafka.addSetting(name, "1"));
    kafka.start(
        1,
        Stream.concat(
                Stream.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx400m"),
                Stream.of(jvmOptions))
            .toList());
    kafka.awaitServing(1);
    admin = Admin.create(settings(Map.of()));
  }

  Properties settings(Map<String, ?> own) {
    Properties all = new Properties();
    all.putAll(own);
    all.setProperty("bootstrap.servers", kafka.bootstrapServers());
    return all;
  }

  KafkaProducer<String, String> producer(Map<String, ?> own) {
    return new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer());
  }

  /** Writes {@link #RECORDS} records that are an hour old. */
  void fill(String topic) throws Exception {
    try (var producer = producer(Map.of("linger.ms", 0))) {
      for (int i = 0; i < RECORDS; i++) {
        producer
            .send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() - 3_600_000, "", ""))
            .get();
      }
    }
  }

  void commit(String group, String topic, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(
            group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  /** Returns a member that holds the topic's partition, and commits nothing. */
  KafkaConsumer<String, String> join(String group, String topic, String protocol) {
    var consumer =
        new KafkaConsumer<>(
            settings(
                Map.of(
                    "group.id",
                    group,
                    "group.protocol",
                    protocol,
                    "enable.auto.commit",
                    false,
                    "max.poll.interval.ms",
                    3_600_000)),
            new StringDeserializer(),
            new StringDeserializer());
    consumer.subscribe(List.of(topic));
    await()
        .pollInSameThread()
        .atMost(MeshspanProcess.PATIENCE)
        .until(
            () -> {
              consumer.poll(Duration.ofMillis(100));
              return !consumer.assignment().isEmpty();
            });
    return consumer;
  }

  KafkaProxy behind(KafkaProxy.Behavior behavior) throws IOException {
    return new KafkaProxy(kafka.port(KafkaCluster.CLIENT, 1), behavior);
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    kafka.close();
  }
}
