package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class GroupReadingsTest {
  private final RecordedSpans spans = new RecordedSpans();
  private final GroupReadings readings = new GroupReadings(groupWith("a", 1), 0);

  private static GroupDescription groupWith(String id, int epoch) {
    return new GroupDescription(
        "billing",
        2,
        "consumer",
        true,
        epoch,
        Map.of(
            id,
            new GroupDescription.Member(
                "worker", "/10.0.0.7", Set.of(new TopicPartition("orders", 257)))));
  }

  @Test
  void aReplacedMemberDepartsBeforeItsSuccessorJoins() {
    readings.reportMembers(groupWith("a", 1), spans.at(0));
    readings.reportMembers(groupWith("b", 3), spans.at(10));

    assertThat(spans.of("consumer_group.member_change", "node.id", "member.id", "host", "change"))
        .containsExactly("kafka-2 a 10.0.0.7 departed", "kafka-2 b 10.0.0.7 joined");
  }

  @Test
  void aNewEpochMakesItLookMoreOftenForAWhile() {
    assertThat(readings.isRestless(SECOND)).isFalse();
    readings.reportMembers(groupWith("a", 3), spans.at(10));

    assertThat(readings.isRestless(20 * SECOND)).isTrue();
    assertThat(readings.isRestless(100 * SECOND)).isFalse();
  }

  @Test
  void aLargeGroupIsReportedInPartsWithPartitionsThatHaveNoCommit() {
    Map<TopicPartition, Long> offsets =
        IntStream.range(0, 257)
            .boxed()
            .collect(Collectors.toMap(each -> new TopicPartition("orders", each), any -> 7L));
    readings.reportStatus(offsets, any -> true, any -> Optional.empty(), false, spans.at(0));

    assertThat(
            spans.of(
                "consumer_group.status",
                "partition_count",
                "partitions",
                "committed",
                "owners",
                "names"))
        .hasSize(2)
        .endsWith("258 [orders-256, orders-257] [7, -1] [-1, 0] [worker]");
  }

  @Test
  void membersThatCannotBeDescribedHaveNotLeft() {
    readings.reportMembers(
        GroupDescription.withoutMembers(
            "billing", 2, GroupType.CONSUMER, org.apache.kafka.common.GroupState.STABLE),
        spans.at(0));
    readings.reportMembers(groupWith("a", 1), spans.at(10));

    assertThat(spans.of("consumer_group.member_change", "change")).isEmpty();
  }

  @Test
  void aGroupThatHasMovedToAnExcludedTopicHasNoLagInItsOldOne() {
    TopicPartition old = new TopicPartition("old", 0);
    readings.reportStatus(
        Map.of(old, 7L), old::equals, any -> Optional.empty(), false, spans.at(0));

    assertThat(spans.of("consumer_group.status", "partitions")).isEmpty();
  }
}
