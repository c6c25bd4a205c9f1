package io.meshspan.agent.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.fixture.Application;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Three KRaft controllers, and brokers. A node whose id is among both has both roles. */
final class KafkaCluster extends Cluster {
  static final String CLUSTER_ID = "bWVzaHNwYW4tY2x1c3Rlcg";

  /** The load's topic. It has a partition for each broker, which that broker leads. */
  static final String TOPIC = "orders";

  private static final String SETTINGS =
      """
      listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
      controller.listener.names=CONTROLLER
      num.network.threads=1
      num.io.threads=2
      background.threads=2
      log.cleaner.dedupe.buffer.size=2097152
      log.index.size.max.bytes=65536
      """;

  /** The load's records as partition and offset, such as {@code 2@17}, as the producer was told. */
  final Set<String> written = ConcurrentHashMap.newKeySet();

  private final List<Integer> brokers;
  private final String version;
  private final long timestamp = System.currentTimeMillis();
  private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
  private Admin admin;

  KafkaCluster(String version, Path directory, List<Integer> brokers) {
    super("kafka", directory);
    this.version = version;
    this.brokers = brokers;
  }

  @Override
  Map<String, Object> group() {
    return Map.of("raft.group.id", "metadata", "raft.protocol", "kraft");
  }

  @Override
  Application prepare(int id) throws IOException, InterruptedException {
    if (!Files.exists(configOf(id))) {
      configure(id, configOf(id), dataOf(id));
      format(id);
    }
    return jvm("kafka.Kafka", ServerJars.kafka(version));
  }

  private void configure(int id, Path config, Path data) throws IOException {
    List<String> roles = new ArrayList<>();
    List<String> listeners = new ArrayList<>();
    if (brokers.contains(id)) {
      roles.add("broker");
      listeners.add("PLAINTEXT://" + address("client", id));
    }
    if (VOTERS.contains(id)) {
      roles.add("controller");
      listeners.add("CONTROLLER://" + address("controller", id));
    }
    List<String> voters =
        VOTERS.stream().map(each -> each + "@" + address("controller", each)).toList();
    Files.write(
        config,
        List.of(
            "node.id=" + id,
            "process.roles=" + String.join(",", roles),
            "listeners=" + String.join(",", listeners),
            "controller.quorum.voters=" + String.join(",", voters),
            "log.dirs=" + data.toString().replace('\\', '/'),
            SETTINGS));
  }

  /** Kafka's tool takes seconds to start, so it formats one directory, which each node copies. */
  private void format(int id) throws IOException, InterruptedException {
    Path template = directory().resolve("formatted");
    if (!Files.exists(template)) {
      Path config = directory().resolve("format.properties");
      configure(VOTERS.get(0), config, template);
      jvm("kafka.tools.StorageTool", ServerJars.kafka(version))
          .start("format", "-t", CLUSTER_ID, "-c", config.toString())
          .finish();
    }
    try (Stream<Path> files = Files.walk(template)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, dataOf(id).resolve(template.relativize(file)));
      }
    }
    Files.write(
        dataOf(id).resolve("meta.properties"),
        List.of("version=1", "cluster.id=" + CLUSTER_ID, "node.id=" + id));
  }

  @Override
  void checkServing(int id) throws Exception {
    boolean isBroker = brokers.contains(id);
    new Socket(InetAddress.getLoopbackAddress(), port(isBroker ? "client" : "controller", id))
        .close();
    if (isBroker) {
      assertThat(admin().describeCluster().nodes().get()).extracting(Node::id).contains(id);
      if (admin().listTopics().names().get().contains(TOPIC)) {
        assertThat(partitionsOf(TOPIC))
            .allSatisfy(each -> assertThat(each.isr()).extracting(Node::id).contains(id));
      }
    }
  }

  private List<TopicPartitionInfo> partitionsOf(String topic) throws Exception {
    return admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }

  @Override
  Leadership leadership() throws Exception {
    QuorumInfo quorum = admin().describeMetadataQuorum().quorumInfo().get();
    return new Leadership(quorum.leaderId(), quorum.leaderEpoch());
  }

  @Override
  Runnable writer() throws Exception {
    Map<Integer, List<Integer>> replicas = new HashMap<>();
    brokers.forEach(leader -> replicas.put(replicas.size(), ledBy(leader, brokers)));
    create(TOPIC, replicas);
    KafkaProducer<byte[], byte[]> producer = producer();
    AtomicInteger count = new AtomicInteger();
    // The controller writes to its own log twice a second by itself.
    return () -> send(producer, count.getAndIncrement() % brokers.size());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // writes fail during faults
  private void send(KafkaProducer<byte[], byte[]> producer, int partition) {
    producer.send(
        new ProducerRecord<>(TOPIC, partition, null, new byte[100]),
        (record, failure) -> {
          if (failure == null) {
            written.add(partition + "@" + record.offset());
          }
        });
  }

  /** With one timestamp and no producer id, equal values are equal bytes in every topic. */
  @Override
  void write(String name, int leaderId, List<String> values) throws Exception {
    create(name, Map.of(0, ledBy(leaderId, running())));
    try (KafkaProducer<byte[], byte[]> producer = producer()) {
      for (String value : values) {
        producer.send(new ProducerRecord<>(name, 0, timestamp, null, value.getBytes(UTF_8))).get();
      }
    }
  }

  @Override
  List<String> stored(int id, String name) throws IOException {
    byte[] segment = Files.readAllBytes(dataOf(id).resolve(name + "-0/00000000000000000000.log"));
    List<String> batches = new ArrayList<>();
    int header = Long.BYTES + Integer.BYTES; // the offset, and the length of the rest
    for (int start = 0; start < segment.length; ) {
      int end = start + header + ByteBuffer.wrap(segment).getInt(start + Long.BYTES);
      batches.add(HexFormat.of().formatHex(segment, start, end));
      start = end;
    }
    return batches;
  }

  private static List<Integer> ledBy(int leader, List<Integer> replicas) {
    return Stream.concat(Stream.of(leader), replicas.stream()).distinct().toList();
  }

  private void create(String topic, Map<Integer, List<Integer>> replicas) {
    eventually(
        () -> {
          if (!admin().listTopics().names().get().contains(topic)) {
            admin().createTopics(List.of(new NewTopic(topic, replicas))).all().get();
          }
          assertThat(partitionsOf(topic))
              .allMatch(each -> each.leader().id() == replicas.get(each.partition()).get(0));
        });
  }

  private KafkaProducer<byte[], byte[]> producer() {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers(), "enable.idempotence", false, "linger.ms", 0);
    producers.add(
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    return producers.get(producers.size() - 1);
  }

  private synchronized Admin admin() {
    if (admin == null) {
      admin =
          Admin.create(
              Map.of(
                  "bootstrap.servers", servers(),
                  "request.timeout.ms", 2000,
                  "default.api.timeout.ms", 5000));
    }
    return admin;
  }

  private String servers() {
    return brokers.stream().map(id -> address("client", id)).collect(Collectors.joining(","));
  }

  @Override
  synchronized void closeClients() {
    producers.forEach(producer -> producer.close(Duration.ZERO));
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
  }
}
