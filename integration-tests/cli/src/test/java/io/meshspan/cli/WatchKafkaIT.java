package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.meshspan.fixture.Cluster;
import io.meshspan.fixture.Ports;
import io.meshspan.fixture.kafka.KafkaCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code meshspan watch kafka} on a broker without an agent. */
@Tag("cluster")
final class WatchKafkaIT {
  private static final int RECORDS = 100;
  private static final int COMMITTED = 40;

  private final long oldestUnread = System.currentTimeMillis() - Duration.ofHours(2).toMillis();

  @Test
  void reportsALagOfHoursAtOnceAndChangesNothing(@TempDir Path folder) throws Exception {
    List<Path> jars = KafkaCluster.jarsOf(KafkaCluster.VERSION).fetch();
    var layout = new Cluster.Layout(folder, Ports.free(), false);
    try (KafkaCluster kafka = new KafkaCluster(jars, layout, List.of(1), List.of(1))) {
      kafka.addSetting("offsets.topic.replication.factor", "1");
      kafka.start(
          1,
          List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx400m"));
      kafka.awaitServing(1);
      Map<String, Object> client = Map.of("bootstrap.servers", kafka.bootstrapServers());
      writeARecordAMinute(client);
      try (Admin admin = Admin.create(client)) {
        var offsets = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(COMMITTED));
        admin.alterConsumerGroupOffsets("billing", offsets).all().get();

        assertSummary(kafka.bootstrapServers());

        assertThat(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
            .containsExactlyInAnyOrder("orders", "__consumer_offsets");
        assertThat(admin.listGroups().all().get())
            .extracting(GroupListing::groupId)
            .containsExactly("billing");
      }
    }
  }

  @Test
  void aRestartDuringAnOutageKeepsItsAlertUntilTheClusterIsBack(@TempDir Path folder)
      throws Exception {
    List<Path> jars = KafkaCluster.jarsOf(KafkaCluster.VERSION).fetch();
    var layout = new Cluster.Layout(folder, Ports.free(), false);
    List<String> options = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx400m");
    try (KafkaCluster kafka = new KafkaCluster(jars, layout, List.of(1), List.of(1))) {
      kafka.start(1, options);
      kafka.awaitServing(1);
      String offset = "--port-offset=" + MeshspanProcess.freePortOffset();
      Path data = folder.resolve("spans");
      String[] command = {
        "watch", "kafka", "--bootstrap-server=" + kafka.bootstrapServers(), "--data=" + data, offset
      };
      try (MeshspanProcess watch = MeshspanProcess.start(command)) {
        watch.awaitOut("1 broker");
        kafka.kill(1);
        watch.awaitOut("Contact with cluster lost").terminate();
      }
      // A backend closes the alert after a minute unless it still waits for the watcher.
      assertThat(new ObjectMapper().readTree(data.resolve("senders.json").toFile()).get("watchers"))
          .hasSize(1);

      try (MeshspanProcess watch = MeshspanProcess.start(command)) {
        await().atMost(MeshspanProcess.PATIENCE).until(() -> watch.err().contains("will retry"));
        kafka.start(1, options);
        watch.awaitOut("Watching the cluster");
      }
    }
  }

  private void writeARecordAMinute(Map<String, Object> client) throws Exception {
    try (var producer =
        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      for (int offset = 0; offset < RECORDS; offset++) {
        long timestamp = oldestUnread + (offset - COMMITTED) * 60_000L;
        producer.send(new ProducerRecord<>("orders", 0, timestamp, "key", "value")).get();
      }
    }
  }

  private void assertSummary(String servers) throws Exception {
    try (MeshspanProcess watch =
        MeshspanProcess.startCold(
            "watch", "kafka", "--bootstrap-server", servers, "--once", "--json")) {
      assertThat(watch.awaitEnd()).as(watch.err() + watch.out()).isEqualTo(4);
      JsonNode json =
          new ObjectMapper()
              .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readTree(watch.out());
      assertThat(json.get("brokers").findValuesAsText("name")).containsExactly("kafka-1");
      assertThat(json.get("topics").findValuesAsText("name")).containsExactly("orders");
      assertThat(json.get("groups").findValuesAsText("name")).containsExactly("billing");
      assertThat(json.get("findings").findValuesAsText("kind")).containsExactly("empty-group");
      JsonNode group = json.get("groups").get(0);
      double age = group.get("lastReportUnixNano").asDouble() / 1e9 - oldestUnread / 1e3;
      assertThat(group.get("lagRecords").asInt()).isEqualTo(RECORDS - COMMITTED);
      assertThat(group.get("lagSeconds").asDouble()).isCloseTo(age, withinPercentage(2));
      assertThat(group.get("lagLowerBound").asBoolean()).isFalse();
    }
  }
}
