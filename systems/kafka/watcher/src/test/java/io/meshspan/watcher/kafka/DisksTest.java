package io.meshspan.watcher.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Test;

final class DisksTest {
  private final RecordedSpans spans = new RecordedSpans();
  private final Gaps gaps = new Gaps(Throwable::toString, () -> 0);
  private final Disks disks = new Disks(gaps);

  @Test
  void aTopicThatGrowsFastIsNamedBeforeALargerOne() {
    for (long second : new long[] {0, 10}) {
      var replicas =
          Map.of(
              new TopicPartition("archive", 0),
              new ReplicaInfo(900_000, 0, false),
              new TopicPartition("clicks", 0),
              new ReplicaInfo(1000 * second, 0, false));
      disks.report(
          1,
          Map.of("/data", new LogDirDescription(null, replicas, 2_000_000, 500)),
          spans.at(second));
    }

    assertThat(spans.of("runtime.counter", "node.id", "subject", "value"))
        .containsExactly("kafka-1 topic clicks 1000.0");
    assertThat(spans.of("mesh.disk_status", "free")).containsOnly("500");
  }

  @Test
  void anOldBrokerShowsFailuresButNoFreeSpace() {
    disks.report(
        1,
        Map.of(
            "/a",
            new LogDirDescription(null, Map.of()),
            "/b",
            new LogDirDescription(new KafkaStorageException(), Map.of())),
        spans.at(0));

    assertThat(spans.of("mesh.disk_status", "directory", "free", "error"))
        .containsExactlyInAnyOrder("/a - -", "/b - its log has the error");
    assertThat(gaps.sentences().get(Fact.DISKS)).singleElement().asString().contains("Kafka 3.3");
  }
}
