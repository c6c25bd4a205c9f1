package io.meshspan.cli.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.agent.fixture.Agents;
import io.meshspan.agent.fixture.TestBed;
import io.meshspan.cli.MeshspanProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The new version of an application reads one topic fewer. Its old offsets there are no lag. */
@Tag("cluster")
final class DroppedTopicIT {
  private static final List<String> WITHOUT_LAG =
      List.of("classic stable 0", "consumer stable 0", "streams stable 0");

  @Test
  void isNoLagUnderAnyProtocolForTheAgentOrTheWatcher(@TempDir Path folder) throws Exception {
    try (TestBed backend = TestBed.start();
        OneBroker broker =
            new OneBroker(
                folder, "-javaagent:" + Agents.STANDALONE + "=endpoint=" + backend.endpoint())) {
      broker.fill("kept");
      broker.fill("dropped");
      for (String group : List.of("classic", "consumer", "streams")) {
        broker.commit(group, "kept", OneBroker.RECORDS);
        broker.commit(group, "dropped", 10);
      }
      var classic = broker.join("classic", "kept", "classic");
      var consumer = broker.join("consumer", "kept", "consumer");
      try (classic;
          consumer;
          KafkaStreams streams = streamsOn(broker, folder);
          var share =
              new KafkaShareConsumer<>(
                  broker.settings(Map.of("group.id", "share")),
                  new StringDeserializer(),
                  new StringDeserializer())) {
        streams.start();
        subscribe(share, broker, List.of("kept", "dropped"));
        subscribe(share, broker, List.of("kept"));

        await()
            .atMost(MeshspanProcess.PATIENCE)
            .untilAsserted(
                () ->
                    assertThat(
                            WatchResult.groupsOf(
                                backend.query("/api/meshspan/consumers").at("/clusters/0")))
                        .hasSameElementsAs(WITHOUT_LAG));
        WatchResult watched = WatchResult.of(broker.kafka.bootstrapServers(), "");
        assertThat(watched.groups()).hasSameElementsAs(WITHOUT_LAG);
        assertThat(watched.json().get("groups"))
            .allMatch(each -> each.get("name").equals(each.get("protocol")));
        assertThat(watched.kinds()).isEmpty();
        assertThat(
                broker
                    .admin
                    .listConsumerGroupOffsets("streams")
                    .partitionsToOffsetAndMetadata()
                    .get())
            .containsKey(new TopicPartition("dropped", 0));
      }
    }
  }

  private static KafkaStreams streamsOn(OneBroker broker, Path folder) {
    StreamsBuilder topology = new StreamsBuilder();
    topology.stream("kept", Consumed.with(Serdes.String(), Serdes.String()));
    return new KafkaStreams(
        topology.build(),
        broker.settings(
            Map.of(
                "application.id",
                "streams",
                "group.protocol",
                "streams",
                "state.dir",
                folder.resolve("streams").toString())));
  }

  private static void subscribe(
      KafkaShareConsumer<String, String> share, OneBroker broker, List<String> topics) {
    share.subscribe(topics);
    await()
        .pollInSameThread()
        .atMost(MeshspanProcess.PATIENCE)
        .ignoreException(ExecutionException.class)
        .until(
            () -> {
              share.poll(Duration.ofMillis(100));
              return broker
                  .admin
                  .describeShareGroups(List.of("share"))
                  .all()
                  .get()
                  .get("share")
                  .members()
                  .stream()
                  .anyMatch(each -> each.assignment().topicPartitions().size() == topics.size());
            });
  }
}
