package io.meshspan.instrumentation.kafka;

import static io.meshspan.instrumentation.kafka.KafkaObjects.KAFKA;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.replication.DiskOperation;
import io.meshspan.instrumentation.common.server.SimulatedNode;
import java.io.File;
import org.junit.jupiter.api.Test;

final class SlowIoTest {
  private final SimulatedNode node = new SimulatedNode("kafka", "1");
  private final SlowIo slowIo = new SlowIo(node.reporter());

  private void record(DiskOperation operation, String directory, long millis) {
    Object segment =
        KAFKA.with(
            KafkaAccessors.SEGMENT_RECORDS,
            KAFKA.with(KafkaAccessors.FILE, new File(directory, "0.log")));
    long start = node.now();
    node.advanceMillis(millis);
    slowIo.record(operation, segment, start, node.now());
  }

  @Test
  void theTwoSlowestOperationsOfEachKindAreReportedOnce() {
    record(DiskOperation.FLUSH, "orders-0", 300);
    record(DiskOperation.FLUSH, "orders-1", 900);
    record(DiskOperation.FLUSH, "orders-2", 200);
    record(DiskOperation.READ, "unknown", 100);
    node.run(2);

    assertThat(
            node.values(
                "replication.slow_io",
                "replication.disk.operation",
                "messaging.destination.name",
                "messaging.destination.partition.id",
                "duration"))
        .containsExactlyInAnyOrder("flush orders 0 300ms", "flush orders 1 900ms", "read 100ms");
  }
}
