package io.meshspan.model.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConsumerClusterTest {
  private static final long SECOND = 1_000_000_000;
  private static final GroupMember MEMBER = new GroupMember("worker", "10.2.0.14");

  private final AtomicInteger dropped = new AtomicInteger();
  private final ConsumerCluster cluster = new ConsumerCluster(dropped::incrementAndGet);

  private void log(long second, String leader, long end) {
    cluster.add(new LogStatus(second * SECOND, leader, "orders-0", 0, end, end, end));
  }

  private void logWithTail(long second, long readable, long end) {
    cluster.add(new LogStatus(second * SECOND, "b1", "orders-0", 0, end, readable, end));
  }

  private static GroupStatus.Position owned(String partition, long committed) {
    return new GroupStatus.Position(partition, committed, Optional.of(MEMBER), -1, -1, -1);
  }

  private Optional<GroupLag> report(
      long second, String coordinator, int total, GroupStatus.Position... positions) {
    return cluster.add(
        new GroupStatus(
            second * SECOND,
            coordinator,
            "billing",
            "stable",
            "",
            1,
            total,
            0,
            List.of(MEMBER),
            List.of(positions)));
  }

  private GroupLag lag(long second, long committed) {
    return report(second, "b1", 1, owned("orders-0", committed)).orElseThrow();
  }

  @Test
  void aPartitionWhoseLeaderIsGoneStillCountsForItsTopic() {
    cluster.add(new LogStatus(SECOND, "b2", "orders-1", 0, 5, 5, 5));
    log(200, "b1", 10);

    assertThat(cluster.topics(200 * SECOND))
        .singleElement()
        .satisfies(
            topic -> {
              assertThat(topic.partitions()).isEqualTo(2);
              assertThat(topic.partitionsByLeader()).containsOnlyKeys("b1");
            });
    cluster.add(new LogStatus(201 * SECOND, "b2", "payments-0", 0, 5, 5, 5));
    assertThat(cluster.topics(201 * SECOND).get(0).partitionNames()).containsExactly("orders-0");
  }

  @Test
  void theLagInTimeIsTheAgeOfTheOldestUnreadRecordWhateverTheRates() {
    Random random = new Random(Long.getLong("test.seed", 7));
    long[] ends = new long[7_201];
    int rate = 0;
    for (int second = 1; second < ends.length; second++) {
      rate = second % 900 == 1 ? 5 + random.nextInt(500) : rate;
      ends[second] = ends[second - 1] + rate + random.nextInt(3);
      if (second % 5 == 0) {
        log(second, "b1", ends[second]);
      }
    }
    int now = 7_200;
    for (int age : List.of(30, 200, 1_000, 3_000, 7_000)) {
      GroupLag lag = lag(++now, ends[now - age]);

      assertThat(lag.nanos()).isCloseTo(age * SECOND, withinPercentage(5));
      assertThat(lag.records()).isEqualTo(ends[7_200] - ends[now - age]);
      assertThat(lag.isEstimate()).isFalse();
    }
  }

  @Test
  void anOldTransactionMarkerDoesNotCountAsWaiting() {
    IntStream.rangeClosed(1, 100).forEach(i -> log(5L * i, "b1", 11));
    assertThat(lag(501, 10).nanos()).isZero();

    log(505, "b1", 13);
    assertThat(lag(506, 10).nanos()).isBetween(SECOND, 6 * SECOND);
  }

  @Test
  void anAbortedTailHasNoAgeEvenAfterARestartOrBeforeANewRecord() {
    log(5, "b1", 10);
    log(10, "b1", 50);
    logWithTail(15, 10, 51);
    assertThat(lag(16, 10).nanos()).isZero();

    log(500, "b2", 51);
    GroupLag lag = lag(501, 10);
    assertThat(lag.nanos()).isZero();
    assertThat(lag.records()).isEqualTo(41);

    logWithTail(505, 54, 55);
    assertThat(lag(506, 10).nanos()).isBetween(SECOND, 6 * SECOND);
  }

  @Test
  void noRecordIsOlderThanANewTopic() {
    cluster.add(new LogStatus(SECOND, "b2", "other-0", 0, 0, 0, 0));
    IntStream.range(0, 20).forEach(i -> log(100 + 5L * i, "b1", 6_000 + 5L * i));

    assertThat(lag(200, 500).nanos()).isEqualTo(105 * SECOND);
  }

  @Test
  void membersWithOneNameAndHostAreListedEach() {
    AttributeValue name = new AttributeValue.StringValue("rdkafka");
    SpanFields span =
        key ->
            key.endsWith("members.names")
                ? new AttributeValue.ArrayValue(List.of(name, name))
                : name;

    assertThat(cluster.add(GroupStatus.read(SECOND, "b1", span)).orElseThrow().members())
        .extracting(GroupMember::text)
        .containsExactly("rdkafka", "rdkafka #2");
  }

  @Test
  void theAgeOfARecordFromBeforeTheFirstReportIsEstimated() {
    log(1_000, "b1", 6_002);
    log(1_010, "b1", 6_102);
    GroupLag lag = lag(1_010, 100);

    assertThat(lag.nanos()).isEqualTo(600 * SECOND);
    assertThat(lag.isEstimate()).isTrue();
  }

  @Test
  void withoutALeadersReportOrACommitTheLagIsUnknown() {
    assertThat(lag(1, 10).isKnown()).isFalse();
    log(2, "b1", 500);
    assertThat(lag(3, -1).isKnown()).isFalse();
  }

  @Test
  void aDeposedLeaderIsIgnoredButARecreatedTopicIsNot() {
    log(5, "b2", 900);
    log(6, "b1", 500);
    assertThat(lag(7, 400).records()).isEqualTo(500);

    log(10, "b2", 20);
    assertThat(lag(11, 5).records()).isEqualTo(15);
  }

  @Test
  void aFormerCoordinatorIsIgnoredWhileItsSuccessorReports() {
    assertThat(report(10, "b1", 0)).isPresent();
    assertThat(report(15, "b2", 0)).isPresent();
    assertThat(report(20, "b1", 0)).isEmpty();
    assertThat(report(50, "b1", 0)).isPresent();
  }

  @Test
  void aReportInPartsCountsOnceAllHaveArrivedAndOnlyOnce() {
    assertThat(report(10, "b1", 2, owned("orders-1", 1))).isEmpty();
    assertThat(report(10, "b1", 2, owned("orders-1", 1))).isEmpty();
    assertThat(report(10, "b1", 2, owned("orders-0", 1)).orElseThrow().partitions()).hasSize(2);
    assertThat(report(10, "b1", 2, owned("orders-0", 1))).isEmpty();
  }

  @Test
  void theOffsetsOfAnEarlierSubscriptionAreLeftOut() {
    GroupStatus.Position old =
        new GroupStatus.Position("orders-v1-0", 3, Optional.empty(), -1, -1, -1);

    assertThat(report(10, "b1", 2, old, owned("orders-0", 1)).orElseThrow().topics())
        .containsExactly("orders");
  }

  @Test
  void aFloodOfGroupsIsCountedAndDisplacesNoKnownGroup() {
    assertThat(report(1, "b1", 0)).isPresent();
    for (int i = 0; i < ConsumerCluster.MAX_GROUPS + 9; i++) {
      cluster.add(
          new GroupStatus(SECOND, "b1", "g" + i, "empty", "", 0, 0, 0, List.of(), List.of()));
    }

    assertThat(dropped).hasValue(10);
    assertThat(report(11, "b1", 0)).isPresent();
  }

  @Test
  void malformedAttributesGiveNoNegativeLag() {
    Random random = new Random(Long.getLong("test.seed", 7));
    List<AttributeValue> scalars =
        List.of(
            new AttributeValue.StringValue("a-0"),
            new AttributeValue.StringValue("7"),
            new AttributeValue.LongValue(0),
            new AttributeValue.LongValue(-9),
            new AttributeValue.LongValue(1L << 50),
            new AttributeValue.LongValue(Long.MAX_VALUE),
            new AttributeValue.DoubleValue(Double.NaN));
    Supplier<AttributeValue> scalar = () -> scalars.get(random.nextInt(scalars.size()));
    SpanFields span =
        key ->
            random.nextInt(4) == 0
                ? scalar.get()
                : new AttributeValue.ArrayValue(
                    Stream.generate(scalar).limit(random.nextInt(4)).toList());
    List<GroupLag> lags = new ArrayList<>();
    for (int i = 10; i < 5_000; i++) {
      LogStatus.read((i - random.nextInt(9)) * SECOND, "b1", span).forEach(cluster::add);
      cluster
          .add(GroupStatus.read((i - random.nextInt(9)) * SECOND, "b1", span))
          .ifPresent(lags::add);
    }

    assertThat(lags)
        .anyMatch(each -> each.nanos() > 0)
        .allMatch(each -> each.nanos() >= 0 && each.records() >= 0);
  }
}
